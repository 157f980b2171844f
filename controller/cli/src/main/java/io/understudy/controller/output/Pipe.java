package io.understudy.controller.output;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/**
 * Standard output as a pipe. Java notices only when writing that the reader is gone; the system
 * reports it at any time, by {@code poll}.
 */
final class Pipe {
  /** {@code struct pollfd}. */
  private static final MemoryLayout QUESTION =
      MemoryLayout.structLayout(
          JAVA_INT.withName("fd"), JAVA_SHORT.withName("events"), JAVA_SHORT.withName("revents"));

  private static final int STANDARD_OUTPUT = 1;
  private static final long ANSWER = 6;

  /** POLLERR and POLLHUP, which are always reported. */
  private static final int BROKEN = 0x08 | 0x10;

  private final Optional<MethodHandle> poll;

  @SuppressWarnings("restricted") // A call into the C library; the start script allows it.
  Pipe() {
    Linker linker = Linker.nativeLinker();
    this.poll =
        linker
            .defaultLookup()
            .find("poll")
            .map(function ->
                linker.downcallHandle(
                    function, FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT)));
  }

  /** Whether the reader is gone. Does not wait. Windows has no {@code poll} and does not tell. */
  boolean broken() {
    if (poll.isEmpty()) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment question = arena.allocate(QUESTION);
      question.set(JAVA_INT, 0, STANDARD_OUTPUT);
      int answers = (int) poll.get().invokeExact(question, 1L, 0);
      return answers > 0 && (question.get(JAVA_SHORT, ANSWER) & BROKEN) != 0;
    } catch (Throwable e) {
      throw new IllegalStateException("poll has no exceptions", e);
    }
  }
}
