package io.understudy.node.copier;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls of the C library. Java's own files can neither refuse links in the whole of a path, nor
 * take any name, nor say that no event is left. The numbers are those of amd64 and arm64.
 */
@SuppressWarnings("restricted")
final class Linux {
  static final int READ = 0;
  static final int WRITE = 1;
  static final int CREATE = 0100;
  static final int PATH_ONLY = 010000000;
  static final int NONBLOCK = 04000;
  static final int CLOEXEC = 02000000;

  private static final int ENOENT = 2;
  private static final int EINTR = 4;
  private static final int EAGAIN = 11;
  private static final int ENOTDIR = 20;
  private static final int ENOTEMPTY = 39;
  private static final int ELOOP = 40;
  private static final int OPENAT2 = 437;
  private static final int AT_FDCWD = -100;
  private static final int RESOLVE_NO_SYMLINKS = 4;

  private static final Map<String, MemorySegment> FUNCTIONS = new ConcurrentHashMap<>();
  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
              Linker.Option.captureCallState("errno"));

  private Linux() {}

  /** A call has failed. */
  static final class Failure extends IOException {
    private static final long serialVersionUID = 1L;
    private final int errno;

    private Failure(String subject, int errno) {
      super("cannot use " + subject + ": " + text(pointer("strerror", errno)));
      this.errno = errno;
    }

    /** Whether the path does not exist, or only by way of a link. */
    boolean missing() {
      return errno == ENOENT || errno == ENOTDIR || errno == ELOOP;
    }

    boolean notEmpty() {
      return errno == ENOTEMPTY;
    }

    boolean wouldWait() {
      return errno == EAGAIN;
    }
  }

  /** An open file. */
  record Descriptor(int number, String path) implements AutoCloseable {
    @CanIgnoreReturnValue
    int call(String function, Object... more) throws Failure {
      Object[] arguments = new Object[more.length + 1];
      arguments[0] = number;
      System.arraycopy(more, 0, arguments, 1, more.length);
      return Linux.call(path, function, arguments);
    }

    @Override
    public void close() {
      var _ = pointer("close", number);
    }
  }

  /** Follows no symbolic link anywhere in the path, and does not wait for a pipe. */
  static Descriptor open(String path, int flags) throws Failure {
    long[] how = {
      flags | CLOEXEC | (flags == PATH_ONLY ? 0 : NONBLOCK),
      (flags & CREATE) == 0 ? 0 : 0600,
      RESOLVE_NO_SYMLINKS
    };
    return new Descriptor(
        call(path, "syscall", OPENAT2, AT_FDCWD, path, how, how.length * Long.BYTES), path);
  }

  /** Arguments are numbers, strings, arrays of longs and native memory. */
  @CanIgnoreReturnValue
  static int call(String subject, String function, Object... arguments) throws Failure {
    while (true) {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
        int result = (int) invoke(arena, state, function, arguments);
        if (result >= 0) {
          return result;
        }
        if (state.get(JAVA_INT, 0) != EINTR) {
          throw new Failure(subject, state.get(JAVA_INT, 0));
        }
      }
    }
  }

  /** For a function that returns the address of a string or a small structure, or 0. */
  static MemorySegment pointer(String function, Object... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
      return at(invoke(arena, state, function, arguments));
    }
  }

  static MemorySegment at(long address) {
    return MemorySegment.ofAddress(address).reinterpret(4096);
  }

  static String text(MemorySegment string) {
    return string.getString(0, ISO_8859_1);
  }

  private static long invoke(
      Arena arena, MemorySegment state, String function, Object[] arguments) {
    long[] values = new long[5];
    for (int i = 0; i < arguments.length; i++) {
      values[i] =
          switch (arguments[i]) {
            case String string -> arena.allocateFrom(string, ISO_8859_1).address();
            case long[] longs -> arena.allocateFrom(JAVA_LONG, longs).address();
            case MemorySegment memory -> memory.address();
            default -> ((Number) arguments[i]).longValue();
          };
    }
    MemorySegment address =
        FUNCTIONS.computeIfAbsent(function, Linker.nativeLinker().defaultLookup()::findOrThrow);
    try {
      return (long)
          CALL.invokeExact(address, state, values[0], values[1], values[2], values[3], values[4]);
    } catch (Throwable e) {
      throw new IllegalStateException(function, e);
    }
  }
}
