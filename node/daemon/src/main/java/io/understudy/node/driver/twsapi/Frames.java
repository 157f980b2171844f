package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.understudy.node.spi.RelayTap.Passage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One direction of a trading client's connection, split into frames. A frame that the reader wants
 * is kept back until it was read; all others, such as market data, pass as they come. So does
 * everything after bytes that are not a frame. One thread.
 */
final class Frames {
  private static final Logger LOG = LoggerFactory.getLogger(Frames.class);
  private static final int LENGTH_BYTES = 4;
  private static final int FRAME_MAX = 0xffffff;

  /** The reader gets at most this many bytes of a frame. */
  private static final int READ_MAX = 65_536;

  private static final int WINDOW_BYTES = 2_048;

  /** Decides about the messages of one direction. */
  interface Reader {
    /** If present, a message needs none of the questions below unless its kind's bit is set. */
    default OptionalLong wantedKinds() {
      return OptionalLong.empty();
    }

    /** Decides by the start of a message, which is enough for {@link Message#kind}. */
    boolean wants(Message start);

    /** Decides by the start of a message, too; see {@link Passage#mayTrade}. */
    default boolean mayTrade(Message start) {
      return false;
    }

    /** Called again with the same message after each pause. */
    Verdict read(Message message);

    /** The same for the start of a message that it does not want. */
    default Verdict skip(Message start) {
      return new Pass(start);
    }

    /** Asked before bytes pass that are no frame, and again after the pause that it returns. */
    default Optional<CompletableFuture<Void>> beforeUnread() {
      return Optional.empty();
    }

    /** Something passed that could not be read. */
    void missed();
  }

  /** What becomes of a message. */
  sealed interface Verdict {}

  record Pass(Message message) implements Verdict {}

  record Pause(CompletableFuture<Void> until) implements Verdict {}

  record Drop() implements Verdict {}

  private enum Part {
    LENGTH,
    KIND,
    MESSAGE,
    NO_FRAME
  }

  private final Reader reader;
  private final byte[] window = new byte[WINDOW_BYTES];
  private Part part = Part.LENGTH;

  /** The frame from its length on; the part is complete when this is full. */
  private ByteBuffer kept = ByteBuffer.allocate(LENGTH_BYTES);

  /** How many bytes pass unread before the next frame. */
  private int passing;

  /** Whether those bytes belong to a message that was dropped. */
  private boolean dropping;

  /** Whether they belong to one that may trade. */
  private boolean trading;

  /** Whether anything in the passage that is being made may trade. */
  private boolean mayTrade;

  private final Deque<ImmutableList<Message>> insertions = new ArrayDeque<>();

  /**
   * @param preamble how many bytes come before the first frame
   */
  Frames(int preamble, Reader reader) {
    this.passing = preamble;
    this.reader = reader;
  }

  /** Adds messages to the next passage that reaches the end of a frame. */
  void insert(ImmutableList<Message> messages) {
    insertions.add(messages);
  }

  int insertionsWaiting() {
    return insertions.size();
  }

  Passage pass(ByteBuffer in) {
    return pass(() -> in);
  }

  /**
   * @param source the same buffer until it is consumed, and then the next one
   */
  Passage pass(Supplier<ByteBuffer> source) {
    ByteBuffer in = source.get();
    Output out = new Output(kept.position() + in.remaining());
    Optional<CompletableFuture<Void>> pause = Optional.empty();
    mayTrade = false;
    addInsertion(out);
    while (pause.isEmpty() && (in.hasRemaining() || !kept.hasRemaining())) {
      if (part == Part.NO_FRAME) {
        pause = reader.beforeUnread();
        out.add(take(in, pause.isEmpty() ? in.remaining() : 0));
      } else if (passing > 0 || passUnwanted(in)) {
        ByteBuffer unread = take(in, passing);
        passing -= unread.remaining();
        if (!dropping) {
          out.add(unread);
          mayTrade |= trading;
        }
      } else if (kept.hasRemaining()) {
        kept.put(take(in, kept.remaining()));
      } else {
        pause = endPart(out);
      }
      addInsertion(out);
      in = source.get();
    }
    return new Passage(out.bytes.flip(), pause, mayTrade || part == Part.NO_FRAME);
  }

  /**
   * Lets the unwanted frames that come next pass as one piece, of which the last may end in a later
   * buffer. Market data has thousands of them in each.
   *
   * @return whether there is one
   */
  private boolean passUnwanted(ByteBuffer in) {
    OptionalLong wanted = kept.position() == 0 ? reader.wantedKinds() : OptionalLong.empty();
    for (boolean more = wanted.isPresent(); more && passing < in.remaining(); ) {
      int count = Math.min(window.length, in.remaining() - passing);
      in.get(in.position() + passing, window, 0, count);
      int unwanted = unwantedBytes(window, count, wanted.getAsLong());
      passing += unwanted;
      more = unwanted > 0;
    }
    dropping = false;
    trading = false;
    return passing > 0;
  }

  /** It reads an array, because that is several times as fast without Java's second compiler. */
  private static int unwantedBytes(byte[] bytes, int count, long wantedKinds) {
    int at = 0;
    while (at + LENGTH_BYTES + Message.KIND_BYTES <= count) {
      int length = Ints.fromBytes(bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]);
      int kind = Message.kindOf(bytes, at + LENGTH_BYTES);
      if (length < Message.KIND_BYTES || length > FRAME_MAX || (wantedKinds >>> kind & 1) != 0) {
        break;
      }
      at += LENGTH_BYTES + length;
    }
    return at;
  }

  /** A frame that is kept back has not begun for the receiver. */
  private void addInsertion(Output out) {
    while (!insertions.isEmpty() && passing == 0 && part != Part.NO_FRAME) {
      for (Message due : insertions.remove()) {
        out.addFrame(due.bytes().length, due);
      }
    }
  }

  private Optional<CompletableFuture<Void>> endPart(Output out) {
    int length = kept.getInt(0);
    Message message = new Message(Arrays.copyOfRange(kept.array(), LENGTH_BYTES, kept.limit()));
    if (length <= 0 || length > FRAME_MAX) {
      out.add(ByteBuffer.wrap(kept.array()));
      kept.clear();
      part = Part.NO_FRAME;
      reader.missed();
    } else if (part == Part.LENGTH) {
      keep(Part.KIND, Math.min(length, Message.KIND_BYTES));
    } else if (part == Part.KIND && reader.wants(message)) {
      keep(Part.MESSAGE, Math.min(length, READ_MAX));
    } else {
      switch (part == Part.KIND ? reader.skip(message) : read(message)) {
        case Pause(var until) -> {
          return Optional.of(until);
        }
        case Drop() -> endMessage(length - message.bytes().length, true);
        case Pass(Message passed) -> {
          endMessage(length - message.bytes().length, false);
          trading = reader.mayTrade(message);
          mayTrade |= trading;
          out.addFrame(passed.bytes().length + passing, passed);
        }
      }
    }
    return Optional.empty();
  }

  private void endMessage(int unreadBytes, boolean dropped) {
    passing = unreadBytes;
    dropping = dropped;
    kept = ByteBuffer.allocate(LENGTH_BYTES);
    part = Part.LENGTH;
  }

  /** A bug in reading one message must not lock a client out. */
  private Verdict read(Message message) {
    try {
      return reader.read(message);
    } catch (RuntimeException e) {
      LOG.warn("Passed on a message of the TWS API unread", e);
      reader.missed();
      return new Pass(message);
    }
  }

  private void keep(Part next, int messageBytes) {
    kept = ByteBuffer.allocate(LENGTH_BYTES + messageBytes).put(kept.flip());
    part = next;
  }

  private static ByteBuffer take(ByteBuffer in, int most) {
    ByteBuffer taken = in.slice(in.position(), Math.min(most, in.remaining()));
    in.position(in.position() + taken.remaining());
    return taken;
  }

  /** The bytes of one passage. Each is copied once. */
  private static final class Output {
    private ByteBuffer bytes;

    Output(int expectedBytes) {
      bytes = ByteBuffer.allocate(expectedBytes);
    }

    void add(ByteBuffer more) {
      if (more.remaining() > bytes.remaining()) {
        bytes = ByteBuffer.allocate(2 * (bytes.position() + more.remaining())).put(bytes.flip());
      }
      bytes.put(more);
    }

    void addFrame(int length, Message start) {
      add(ByteBuffer.wrap(Ints.toByteArray(length)));
      add(ByteBuffer.wrap(start.bytes()));
    }
  }
}
