package io.understudy.node.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.driver.file.FilePositionSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Files within the size limit that cost much memory, in a JVM with the heap of understudyd. */
@LongTier
final class HeavyPositionsTest {
  private static final int BYTES_MAX = 8 << 20;
  private static final int ROWS_MAX = 100_000;
  private static final int ENDLESS = Integer.MAX_VALUE;

  /** More than a serving daemon keeps of its heap for everything else. */
  private static final int OTHER_USE_MIB = 32;

  private static final String HEADER = "account,instrument,instrument_class,quantity\n";
  private static final String OUTCOME = "outcome: ";
  private static final String DIFFER = " differ";

  @TempDir private Path directory;
  private final List<String> files = new ArrayList<>();
  private final List<String> outcomes = new ArrayList<>();

  @Test
  @Timeout(900) // It needs 80 s of a processor, which it may have to share.
  void eachFileIsComparedOrRefused() throws Exception {
    write(
        DIFFER,
        HEADER,
        ROWS_MAX,
        "",
        i -> "U%017d,%d,\u0416%024d,1%019d.5\n".formatted(i, i + 1, i, i));
    write(
        DIFFER,
        "ClientAccountID,Conid,AssetClass,Quantity,ReportDate\n",
        ROWS_MAX,
        "",
        i -> "U%d,%d,\u0416%d,1%019d.5,%030d\n".formatted(i, i + 1, i, i, i));
    write(
        DIFFER,
        "[",
        ROWS_MAX - 1,
        "{\"acctId\":\"U0\",\"conid\":1,\"position\":1,\"assetClass\":\"\"}]",
        i ->
            "{\"acctId\":\"U%d\",\"conid\":2,\"position\":1,\"assetClass\":\"\",\"model\":\"%d\"},"
                .formatted(i, i));
    write(
        DIFFER,
        "account,symbol,instrument_class,currency,expiry,strike,right,quantity\n",
        ROWS_MAX,
        "",
        i -> "U%d,S%025d,OPT,USD,20261218,%d.5,C,1%019d.5\n".formatted(i, i, i, i));
    write(
        "unknown field 'account'",
        "{\"account\":{",
        ENDLESS,
        "\"\":1}}",
        i -> "\"" + i + "\":\"U1\",");
    write("longer than 128 KiB", "[{\"a\":[", ENDLESS, "{}]}]", _ -> "{},");
    write("longer than 128 KiB", "{\"openOrders\":[", ENDLESS, "{}]}", _ -> "{},");
    write("longer than 128 KiB", HEADER.strip(), ENDLESS, "\n", _ -> ",");
    write("longer than 128 KiB", HEADER + "\u0416", ENDLESS, "\n", _ -> ",a");
    write("longer than 128 KiB", "<r a=\"\u0416", ENDLESS, "\"/>", _ -> "a");
    write("too many different names", "<r>", ENDLESS, "</r>", i -> "<a" + i + "/>");
    write("not valid XML", "<r>", ENDLESS, "</r>", _ -> "<a>");

    List<String> lines = compareWithTheDaemonsHeap();

    assertThat(lines).hasSameSizeAs(outcomes);
    for (int i = 0; i < lines.size(); i++) {
      assertThat(lines.get(i)).as(files.get(i)).contains(outcomes.get(i));
    }
  }

  /** As many parts as fit into the size limit, and at most so many. */
  private void write(String outcome, String head, int parts, String tail, IntFunction<String> part)
      throws IOException {
    StringBuilder text = new StringBuilder(head);
    int size = (head + tail).getBytes(UTF_8).length;
    for (int i = 0; i < parts; i++) {
      String next = part.apply(i);
      size += next.getBytes(UTF_8).length;
      if (size > BYTES_MAX) {
        break;
      }
      text.append(next);
    }
    Path file = Files.writeString(directory.resolve("file-" + files.size()), text.append(tail));
    files.add(file.toString());
    outcomes.add(outcome);
  }

  private List<String> compareWithTheDaemonsHeap() throws Exception {
    // Also the size of the young generation: Java's default leaves a much smaller old one.
    String script =
        ". ../bin/memory.sh; fit_memory daemon; printf '%s\\n' \"${memory_options[@]}\"";
    List<String> heap =
        new ProcessBuilder("bash", "-c", script).start().inputReader(UTF_8).lines().toList();
    assertThat(heap).hasSize(3);
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseCompactObjectHeaders",
                "-cp",
                System.getProperty("java.class.path"),
                Node.class.getName()));
    command.addAll(1, heap);
    command.addAll(files);
    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      List<String> lines = node.inputReader(UTF_8).lines().toList();
      assertThat(node.waitFor()).as("%s", lines).isZero();
      return lines.stream().filter(line -> line.startsWith(OUTCOME)).toList();
    } finally {
      node.destroyForcibly();
    }
  }

  /** Prints one line for each file. */
  static final class Node {
    private Node() {}

    public static void main(String[] files) {
      byte[][] otherUse = new byte[OTHER_USE_MIB * 16][64 << 10];
      try {
        for (String file : files) {
          System.out.println(OUTCOME + outcome(Path.of(file)));
        }
      } finally {
        Reference.reachabilityFence(otherUse);
      }
    }

    private static String outcome(Path file) {
      GatewayId live = new GatewayId("live");
      FilePositionSource source = new FilePositionSource(file, Columns.DEFAULT);
      Comparer comparer =
          new Comparer(
              PlainDrivers.of(
                  live,
                  new FakeGateway(new NodeId("a"), new FakeBroker()),
                  SecondFactorKind.NONE,
                  Optional.empty(),
                  Optional.of(source),
                  Tolerances.EXACT,
                  new FakeRelay(),
                  Duration.ofSeconds(1),
                  Duration.ofSeconds(1)),
              InstantSource.system());
      Effect.ComparePositions compare =
          new Effect.ComparePositions(
              new EffectId(1),
              live,
              Epoch.NONE,
              false,
              false,
              false,
              /* onlyAlerts= */ false,
              Leniency.EXPLAINED,
              ImmutableList.of(),
              ImmutableList.of());
      Comparer.WaitPolicy policy = new Comparer.WaitPolicy(() -> true, () -> () -> true, _ -> true);
      try {
        String outcome = comparer.compare(compare, policy).report().differing() + DIFFER;
        // The regular try runs while the differences are kept.
        var _ = source.read(ExpectedRows.few());
        return outcome;
      } catch (DriverException e) {
        return String.valueOf(e.getMessage());
      } finally {
        Reference.reachabilityFence(comparer);
      }
    }
  }
}
