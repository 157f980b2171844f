package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.understudy.node.spi.RelayTap.Passage;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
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

  /** Decides about the messages of one direction. */
  interface Reader {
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
    ByteArrayOutputStream out = new ByteArrayOutputStream(in.remaining());
    Optional<CompletableFuture<Void>> pause = Optional.empty();
    mayTrade = false;
    addInsertion(out);
    while (pause.isEmpty() && (in.hasRemaining() || !kept.hasRemaining())) {
      if (part == Part.NO_FRAME) {
        pause = reader.beforeUnread();
        out.writeBytes(take(in, pause.isEmpty() ? in.remaining() : 0));
      } else if (passing > 0) {
        byte[] unread = take(in, passing);
        passing -= unread.length;
        if (!dropping) {
          out.writeBytes(unread);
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
    return new Passage(
        ByteBuffer.wrap(out.toByteArray()), pause, mayTrade || part == Part.NO_FRAME);
  }

  /** A frame that is kept back has not begun for the receiver. */
  private void addInsertion(ByteArrayOutputStream out) {
    while (!insertions.isEmpty() && passing == 0 && part != Part.NO_FRAME) {
      for (Message due : insertions.remove()) {
        out.writeBytes(Ints.toByteArray(due.bytes().length));
        out.writeBytes(due.bytes());
      }
    }
  }

  private Optional<CompletableFuture<Void>> endPart(ByteArrayOutputStream out) {
    int length = kept.getInt(0);
    Message message = new Message(Arrays.copyOfRange(kept.array(), LENGTH_BYTES, kept.limit()));
    if (length <= 0 || length > FRAME_MAX) {
      out.writeBytes(kept.array());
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
          out.writeBytes(Ints.toByteArray(passed.bytes().length + passing));
          out.writeBytes(passed.bytes());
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

  private static byte[] take(ByteBuffer in, int most) {
    byte[] bytes = new byte[Math.min(most, in.remaining())];
    in.get(bytes);
    return bytes;
  }
}
