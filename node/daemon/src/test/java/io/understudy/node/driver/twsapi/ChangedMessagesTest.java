package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.loop.ReadValues;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.FieldChanges;
import io.understudy.node.testing.PlantedBug;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recorded messages of the TWS API with changed fields, through the client and the comparison. */
@SystemTier
final class ChangedMessagesTest {
  private static final String ACCOUNT = "DU1234567";
  private static final Instant NOW = Instant.parse("2025-04-15T19:40:00Z");

  /** The client reads no message further. */
  private static final int FIELDS_MAX = 28;

  private static final ImmutableList<String> VALUES =
      ImmutableList.<String>builder()
          .add(FieldChanges.MISSING, "one|more")
          .addAll(FieldChanges.NUMBERS)
          .addAll(FieldChanges.TEXTS)
          .build();
  private static final ImmutableList<Position> BOOKS =
      ImmutableList.of(
          new Position(ACCOUNT, "265598", "STK", BigDecimal.valueOf(-210)),
          new Position(ACCOUNT, "637533641", "FUT", BigDecimal.ONE));

  /** By the kind of request. The fill gets a zone, and the gateway's time is that day's. */
  private static final ImmutableListMultimap<String, String> ANSWERS =
      ImmutableListMultimap.<String, String>builder()
          .putAll("hello", recorded("tws-173-session-order", "173"))
          .putAll("71", recorded("tws-187-derived", "15|9|4").reversed())
          .put("49", "49|1|" + NOW.getEpochSecond() + "|")
          .putAll("61", recorded("tws-173-positions-summary", "61|62"))
          .putAll("16", recorded("tws-187-derived", "5|3|53"))
          .put(
              "7",
              recorded("tws-173-session-order", "11")
                  .getFirst()
                  .replace("11|-1|", "11|1|")
                  .replace("15  19:", "15-19:"))
          .put("7", "55|1|1|")
          .putAll(
              "62",
              recorded("tws-173-positions-summary", "63|64").stream()
                  .map(message -> message.replace("|9000|", "|2|"))
                  .toList())
          .build();

  private record Field(String message, int index) {}

  private final List<Throwable> readerBugs = new CopyOnWriteArrayList<>();
  private volatile Map<Field, String> played = Map.of();

  private static List<String> recorded(String file, String kinds) {
    return Recording.load(file).messages().stream()
        .filter(message -> message.matches("(" + kinds + ")\\|.*"))
        .toList();
  }

  private static List<String> split(String message) {
    return Splitter.on('|').splitToList(message);
  }

  private static List<Field> fields(Collection<String> messages) {
    return messages.stream()
        .flatMap(message ->
            IntStream.range(0, Math.min(split(message).size() - 1, FIELDS_MAX))
                .mapToObj(index -> new Field(message, index)))
        .toList();
  }

  private static String changed(String message, Map<Field, String> changes) {
    List<String> fields = split(message);
    return IntStream.range(0, fields.size())
        .mapToObj(index -> changes.getOrDefault(new Field(message, index), fields.get(index)))
        .filter(value -> !value.equals(FieldChanges.MISSING))
        .collect(Collectors.joining("|"));
  }

  private void answer(String request, OutputStream out) throws IOException {
    List<String> recorded = ANSWERS.get(split(request).getFirst());
    List<String> sent =
        new ArrayList<>(Lists.transform(recorded, message -> changed(message, played)));
    if (recorded.isEmpty()) {
      // Without any answer, TCP would delay the next request.
      sent.add("8|1|14:34|");
    } else if (!sent.getLast().equals(recorded.getLast())) {
      // No change may cost the wait for an end that never comes.
      sent.add(recorded.getLast());
    }
    out.write(Recording.frames(sent.stream()));
  }

  private ApiSession session(PlayedTws gateway) {
    ApiSession api = new ApiSession(address(gateway), Duration.ofSeconds(30));
    api.onBug(readerBugs::add);
    return api;
  }

  private static InetSocketAddress address(PlayedTws gateway) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port());
  }

  private ReconciliationReport read(PlayedTws gateway, Map<Field, String> changes)
      throws DriverException {
    played = changes;
    ApiSession api = session(gateway);
    try {
      return api.use(client -> {
        ReconciliationReport report =
            ReadValues.compare(
                BOOKS,
                client.positions(),
                ApiOrders.read(client, ImmutableSet.of()),
                client.executions(),
                NOW);
        ReadValues.keep(TwsGateway.reading(client, new OrderWatch()));
        return report;
      });
    } finally {
      api.close();
      assertThat(readerBugs).isEmpty();
    }
  }

  @Test
  void eachChangeInASessionEndsInAValueOrADriverException() throws Exception {
    try (PlayedTws gateway = new PlayedTws(this::answer)) {
      assertThat(read(gateway, Map.of()).explanation().fills()).as("without a change").isOne();

      FieldChanges.check(
          fields(ANSWERS.values()),
          field -> field.message().matches("11\\|.*|.*(FUT|NetLiquidation).*"),
          VALUES,
          changes -> read(gateway, changes));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tws-151-derived",
        "tws-165-handshake-advisor",
        "tws-165-orders",
        "tws-166-notices",
        "tws-193-derived",
        "tws-200-session"
      })
  void soDoesEachChangeInTheMessagesOfOtherVersions(String file) {
    Recording recording = Recording.load(file);
    Dialect dialect = new Dialect(recording.version());
    FieldChanges.check(
        fields(recording.messages()),
        _ -> true,
        VALUES,
        changes -> {
          for (Field field : changes.keySet()) {
            var _ = dialect.read(Recording.bytes(changed(field.message(), changes)));
          }
        });
  }

  @Test
  void aBugInARequestDropsItsConnection() throws Exception {
    try (PlayedTws gateway = new PlayedTws(this::answer)) {
      assertThatThrownBy(() ->
              session(gateway)
                  .use(_ -> {
                    throw new PlantedBug();
                  }))
          .isInstanceOf(PlantedBug.class);

      gateway.checkNothingLeft();
    }
  }

  @Test
  void aBugOfTheReaderIsReportedAndFailsTheRequest() throws Exception {
    try (PlayedTws gateway = new PlayedTws(this::answer);
        TwsConnection connection =
            TwsConnection.open(
                address(gateway),
                Duration.ofSeconds(30),
                _ -> {
                  throw new PlantedBug();
                },
                () -> {},
                readerBugs::add)) {
      assertThatThrownBy(() -> connection.ask("its version", TwsRequest.hello(), Optional::of))
          .isInstanceOf(DriverException.class);

      assertThat(readerBugs).singleElement().isInstanceOf(PlantedBug.class);
    }
  }
}
