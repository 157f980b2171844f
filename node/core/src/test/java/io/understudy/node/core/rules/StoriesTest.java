package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The main stories of a cell as text. A line is an event; the indented lines below it are what the
 * core decided on it. After a change on purpose, run this test with {@code -Dstories.rewrite=true}
 * and review the difference.
 */
class StoriesTest {
  private static final Path STORIES =
      Path.of("src/test/resources/io/understudy/node/core/rules/stories");
  private static final String DECIDED = "  ";

  static Stream<Path> stories() throws IOException {
    try (Stream<Path> files = Files.list(STORIES)) {
      return ImmutableList.sortedCopyOf(files.toList()).stream();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stories")
  void theStoryGoesAsItIsWritten(Path file) throws IOException, DriverException {
    String written = Files.readString(file);
    String played = played(written);
    if (Boolean.getBoolean("stories.rewrite")) {
      Files.writeString(file, played);
    }
    assertThat(played).isEqualTo(written);
  }

  private static String played(String story) throws DriverException {
    OneNode node =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.TOTP);
    StringBuilder played = new StringBuilder();
    for (String line : story.lines().toList()) {
      if (line.startsWith(DECIDED)) {
        continue;
      }
      played.append(line).append('\n');
      if (!line.isEmpty() && !line.startsWith("#")) {
        happens(node, line);
        node.transcript().forEach(said -> played.append(DECIDED).append(said).append('\n'));
      }
    }
    return played.toString();
  }

  private static void happens(OneNode node, String event) throws DriverException {
    List<String> words = Splitter.on(' ').splitToList(event);
    String detail = words.getLast();
    switch (words.getFirst()) {
      case "begins" -> node.pass();
      case "ends" -> node.ends(effect(detail));
      case "fails" -> node.fails(effect(detail));
      case "waits" -> node.waits(Duration.parse("PT" + detail));
      case "gateway" ->
          node.gatewayIs(ProcessState.valueOf(words.get(1)), SessionState.valueOf(detail));
      case "login" -> node.loginEnds(LoginResult.Kind.valueOf(detail));
      case "code" ->
          node.sees(
              new Observation.CodeRequested(
                  node.asked(Effect.Login.class).id(), OneNode.LIVE, Integer.parseInt(detail)));
      case "positions" -> node.compares(discrepancies(detail));
      case "operator" -> node.isOrdered(directives(detail));
      case "coordination" -> coordination(node, detail);
      case "stop" -> node.sees(new Observation.StopRequested());
      case "relinquish" ->
          node.sees(
              new Observation.RelinquishRequested(
                  1, new NodeId("b"), OneNode.LIVE, new Epoch(Long.parseLong(detail))));
      default -> throw new AssertionError("no such event: " + event);
    }
  }

  private static Class<? extends Effect> effect(String name) {
    return Arrays.stream(Effect.class.getPermittedSubclasses())
        .filter(type -> type.getSimpleName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no such effect: " + name))
        .asSubclass(Effect.class);
  }

  private static Discrepancy[] discrepancies(String word) {
    return word.equals("differ")
        ? new Discrepancy[] {
          new Discrepancy(
              "id", "U1", "265598", "STK", BigDecimal.TEN, BigDecimal.ONE, BigDecimal.ZERO)
        }
        : new Discrepancy[0];
  }

  private static Directives directives(String word) {
    return switch (word) {
      case "halts" -> Directives.NONE.withTradingHalted(true);
      case "logs-out" -> Directives.NONE.withLoggedOut(true);
      case "resumes" -> Directives.NONE;
      default -> throw new AssertionError("no such directive: " + word);
    };
  }

  private static void coordination(OneNode node, String word) {
    if (word.equals("answers")) {
      node.coordination().reconnect();
    } else {
      node.coordination().disconnect();
    }
  }
}
