package io.understudy.node.driver.rest;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Streams;
import com.google.common.io.Resources;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.loop.ReadValues;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.FieldChanges;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Mode;
import io.understudy.testing.ComputeTier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Answers of the Web API with changed fields, through the readers and the comparison. They have the
 * shape of recorded ones, and the fill has further fields of IBKR's specification.
 */
@ComputeTier
final class ChangedAnswersTest {
  private static final String ACCOUNT = "U1234567";
  private static final Instant NOW = Instant.parse("2026-04-02T15:00:00Z");
  private static final ImmutableList<Position> BOOKS =
      ImmutableList.of(
          new Position(ACCOUNT, "265598", "STK", BigDecimal.valueOf(3)),
          new Position(ACCOUNT, "4815747", "STK", BigDecimal.ONE.negate()));

  /** As JSON. */
  private static final ImmutableList<String> VALUES =
      Streams.concat(
              Stream.of(FieldChanges.MISSING, "null", "true", "[]", "[null]", "{\"unknown\": 1}"),
              FieldChanges.NUMBERS.stream(),
              FieldChanges.TEXTS.stream().map(text -> '"' + text + '"'))
          .collect(toImmutableList());

  private JsonNode unchanged;
  private IbkrLimits limits;

  @BeforeEach
  void load(@TempDir Path folder) throws IOException {
    limits = new IbkrLimits(folder, () -> NOW, _ -> true);
    unchanged =
        RestCalls.parse(
            Resources.toString(
                Resources.getResource(getClass(), "answers.json"), StandardCharsets.UTF_8));
  }

  @Test
  void theUnchangedAnswersReachTheEndOfTheComparison() throws DriverException {
    ReconciliationReport report = read(Map.of());

    assertThat(report.clean()).isTrue();
    assertThat(report.openOrders()).isOne();
    assertThat(report.explanation().fills()).isOne();
  }

  @Test
  void eachChangeEndsInAValueOrADriverException() {
    FieldChanges.check(
        fieldsBelow(JsonPointer.empty()).toList(),
        field -> field.toString().matches(".*(positions~10|trades|netliquidation).*"),
        VALUES,
        this::read);
  }

  private Stream<JsonPointer> fieldsBelow(JsonPointer parent) {
    JsonNode node = unchanged.at(parent);
    Stream<JsonPointer> children =
        node.isArray()
            ? IntStream.range(0, node.size()).mapToObj(parent::appendIndex)
            : node.propertyStream().map(field -> parent.appendProperty(field.getKey()));
    return children.flatMap(child -> Stream.concat(Stream.of(child), fieldsBelow(child)));
  }

  private JsonNode changed(Map<JsonPointer, String> changes) {
    JsonNode answers = unchanged.deepCopy();
    changes.forEach((field, value) -> {
      boolean missing = value.equals(FieldChanges.MISSING);
      JsonNode parent = answers.at(field.head());
      if (parent instanceof ObjectNode object) {
        String name = field.last().getMatchingProperty();
        var _ = missing ? object.remove(name) : object.putRawValue(name, new RawValue(value));
      } else if (parent instanceof ArrayNode array && array.has(field.last().getMatchingIndex())) {
        int index = field.last().getMatchingIndex();
        var _ = missing ? array.remove(index) : array.setRawValue(index, new RawValue(value));
      }
    });
    return answers;
  }

  private static Reply reply(JsonNode answers, String target) {
    String path = Splitter.on('?').splitToList(target).getFirst();
    String text = path.endsWith("/positions/1") ? "[]" : answers.path(path).toString();
    return new Reply.Answered(200, RestCalls.parse(text), text, Optional.empty(), Duration.ZERO);
  }

  private ReconciliationReport read(Map<JsonPointer, String> changes) throws DriverException {
    JsonNode answers = changed(changes);
    var _ = SessionReading.of(reply(answers, RestSession.STATUS));
    var _ = SessionReading.of(reply(answers, RestSession.INIT));
    var _ = SessionReading.ofTickle(reply(answers, RestSession.TICKLE));
    Accounts.Calls ibkr = (_, target, _, _, _) -> reply(answers, target);
    try {
      ReadValues.keep(accounts().value(ibkr, () -> true));
    } catch (DriverException _) {
      // The comparison runs all the same.
    }
    Accounts accounts = accounts();
    return ReadValues.compare(
        BOOKS,
        accounts.positions(ibkr, () -> false),
        accounts.orders(ibkr, ImmutableSet.of("900001"), () -> false),
        accounts.executions(ibkr, NOW, NOW, () -> false),
        NOW);
  }

  private Accounts accounts() {
    return new Accounts(
        new Accounts.Settings(
            new GatewayId("live"), Mode.PAPER, CountOrders.TRUE, Duration.ZERO, Duration.ZERO),
        limits,
        new Sessions());
  }
}
