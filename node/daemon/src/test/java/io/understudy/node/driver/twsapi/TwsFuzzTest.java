package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Bytes;
import io.understudy.node.spi.DriverException;
import io.understudy.testing.SystemTier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Recorded bytes, changed, cut and repeated. A failure names its seed. */
@SystemTier
final class TwsFuzzTest {
  private static final int SESSIONS = 600;
  private static final int STREAMS = 20_000;
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private static final ImmutableList<Recording> RECORDINGS =
      ImmutableList.of(
          Recording.load("tws-151-derived"),
          Recording.load("tws-173-positions-summary"),
          Recording.load("tws-173-session-order").and("15|1|DU1234567|"),
          Recording.load("tws-187-derived"));
  private static final ImmutableList<String> REQUESTS =
      ImmutableList.of("hello", "71|", "49|", "61|", "16|", "62|");

  /** One to four faults, each anywhere. */
  private static byte[] spoil(byte[] bytes, Random random) {
    byte[] spoilt = bytes.clone();
    for (int faults = 1 + random.nextInt(4); faults > 0 && spoilt.length > 0; faults--) {
      int from = random.nextInt(spoilt.length);
      int to = Math.min(spoilt.length, from + 1 + random.nextInt(40));
      byte[] before = Arrays.copyOf(spoilt, from);
      byte[] part = Arrays.copyOfRange(spoilt, from, to);
      byte[] after = Arrays.copyOfRange(spoilt, to, spoilt.length);
      spoilt =
          switch (random.nextInt(5)) {
            case 0 -> before;
            case 1 -> Bytes.concat(before, after);
            case 2 -> Bytes.concat(before, part, part, after);
            case 3 -> {
              random.nextBytes(part);
              yield Bytes.concat(before, part, after);
            }
            default -> {
              part[0] ^= (byte) (1 << random.nextInt(8));
              yield Bytes.concat(before, part, after);
            }
          };
    }
    return spoilt;
  }

  /** The gateway spoils one of its answers and hangs up, so that no input costs a time limit. */
  @Test
  void aSpoiltAnswerEndsInAClearSentenceOrInAnAnswer() throws Exception {
    AtomicReference<Random> random = new AtomicReference<>(new Random(0));
    AtomicReference<Recording> recording = new AtomicReference<>(RECORDINGS.getFirst());
    AtomicReference<String> victim = new AtomicReference<>("");
    PlayedTws.Play play =
        (request, out) -> {
          byte[] answer = recording.get().answer(request);
          if (request.startsWith(victim.get())) {
            out.write(spoil(answer, random.get()));
            throw new IOException("ends the connection");
          }
          out.write(answer);
        };
    int refused = 0;
    try (PlayedTws gateway = new PlayedTws(play)) {
      for (int seed = 0; seed < SESSIONS; seed++) {
        Random chosen = new Random(seed);
        recording.set(RECORDINGS.get(chosen.nextInt(RECORDINGS.size())));
        victim.set(REQUESTS.get(chosen.nextInt(REQUESTS.size())));
        random.set(chosen);
        long before = System.nanoTime();
        try {
          BrokenGatewayTest.askAll(gateway.port(), LIMIT);
        } catch (DriverException e) {
          refused++;
          assertThat(e).as("seed %d", seed).hasMessageNotContaining("failed unexpectedly");
        }
        assertThat(Duration.ofNanos(System.nanoTime() - before))
            .as("seed %d", seed)
            .isLessThan(LIMIT);
      }
      gateway.checkNothingLeft();
    }
    assertThat(refused).isBetween(SESSIONS / 2, SESSIONS);
  }

  /** The same without sockets, so many more of them, and all versions. */
  @Test
  void aSpoiltStreamIsReadOrRefused() throws Exception {
    for (int seed = 0; seed < STREAMS; seed++) {
      Random random = new Random(seed);
      Recording recording = RECORDINGS.get(random.nextInt(RECORDINGS.size()));
      byte[] bytes = spoil(Recording.frames(recording.messages().stream()), random);
      Dialect dialect = new Dialect(100 + random.nextInt(101));
      try {
        read(Channels.newChannel(new ByteArrayInputStream(bytes)), dialect);
      } catch (DriverException e) {
        assertThat(e).hasMessageContaining("IB Gateway");
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  private static void read(ReadableByteChannel channel, Dialect dialect)
      throws IOException, DriverException {
    FrameBuffer frames = new FrameBuffer();
    while (frames.fill(channel)) {
      for (Optional<byte[]> next = frames.next(); next.isPresent(); next = frames.next()) {
        var _ = dialect.read(next.get());
      }
    }
  }
}
