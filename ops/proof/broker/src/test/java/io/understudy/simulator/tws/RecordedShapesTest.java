package io.understudy.simulator.tws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our messages are, letter by letter, those that the real program sent for the same things. */
final class RecordedShapesTest {
  private static List<List<String>> recorded(String file, String id) throws IOException {
    List<List<String>> messages = new ArrayList<>();
    try (InputStream in =
        Objects.requireNonNull(RecordedShapesTest.class.getResourceAsStream(file), file)) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (line.startsWith(id + "|")) {
          List<String> fields = List.of(line.split("\\|", -1));
          messages.add(fields.subList(0, fields.size() - 1));
        }
      }
    }
    assertThat(messages).as("messages %s in %s", id, file).isNotEmpty();
    return messages;
  }

  private static int version(String file) {
    return Integer.parseInt(file.split("-", -1)[1]);
  }

  private static BigDecimal decimal(String text) {
    return text.isEmpty() ? BigDecimal.ZERO : new BigDecimal(text);
  }

  private static Contract contract(List<String> fields, int first) {
    return new Contract(
        Integer.parseInt(fields.get(first)),
        fields.get(first + 1),
        fields.get(first + 2),
        fields.get(first + 3),
        fields.get(first + 4),
        fields.get(first + 5).replace("?", ""),
        fields.get(first + 6),
        fields.get(first + 7),
        fields.get(first + 8),
        fields.get(first + 9),
        fields.get(first + 10));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tws-165-orders.txt",
        "tws-173-session-order.txt",
        "tws-187-derived.txt",
        "tws-200-session.txt"
      })
  void openOrder(String file) throws IOException {
    for (List<String> fields : recorded(file, "5")) {
      int state = fields.indexOf("PreSubmitted") + fields.indexOf("Filled") + 1;
      Optional<BigDecimal> commission =
          Optional.of(fields.get(state + 10)).filter(text -> !text.isEmpty()).map(BigDecimal::new);
      Book.Order order =
          new Book.Order(
              Integer.parseInt(fields.get(25)),
              Integer.parseInt(fields.get(24)),
              Integer.parseInt(fields.get(1)),
              fields.get(20),
              contract(fields, 2),
              fields.get(13),
              decimal(fields.get(14)),
              fields.get(15),
              decimal(fields.get(16)),
              decimal(fields.get(17)),
              fields.get(18),
              fields.get(23),
              fields.get(state),
              BigDecimal.ZERO,
              BigDecimal.ZERO);

      assertThat(new Messages(version(file)).openOrder(order, commission)).isEqualTo(fields);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tws-165-orders.txt", "tws-173-session-order.txt", "tws-200-session.txt"})
  void orderStatus(String file) throws IOException {
    for (List<String> fields : recorded(file, "3")) {
      BigDecimal filled = decimal(fields.get(3));
      Book.Order order =
          new Book.Order(
              Integer.parseInt(fields.get(6)),
              Integer.parseInt(fields.get(9)),
              Integer.parseInt(fields.get(1)),
              "",
              contract(List.of("1", "", "", "", "", "", "", "", "", "", ""), 0),
              "BUY",
              filled.add(decimal(fields.get(4))),
              "MKT",
              BigDecimal.ZERO,
              BigDecimal.ZERO,
              "DAY",
              "",
              fields.get(2),
              filled,
              decimal(fields.get(5)));

      assertThat(new Messages(version(file)).orderStatus(order)).isEqualTo(fields);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tws-165-orders.txt", "tws-173-session-order.txt"})
  void execution(String file) throws IOException {
    DateTimeFormatter format = DateTimeFormatter.ofPattern("yyyyMMdd  HH:mm:ss", Locale.ROOT);
    for (List<String> fields : recorded(file, "11")) {
      Instant at = LocalDateTime.parse(fields.get(15), format).toInstant(ZoneOffset.UTC);
      Book.Order order =
          new Book.Order(
              Integer.parseInt(fields.get(21)),
              Integer.parseInt(fields.get(22)),
              Integer.parseInt(fields.get(2)),
              fields.get(16),
              contract(fields, 3),
              fields.get(18).equals("BOT") ? "BUY" : "SELL",
              decimal(fields.get(24)),
              "MKT",
              BigDecimal.ZERO,
              BigDecimal.ZERO,
              "DAY",
              "",
              "Filled",
              decimal(fields.get(24)),
              decimal(fields.get(25)));
      Book.Execution execution =
          new Book.Execution(
              fields.get(14),
              order.permId(),
              at,
              fields.get(17),
              decimal(fields.get(19)),
              decimal(fields.get(20)),
              BigDecimal.ONE,
              order.filled(),
              order.average());

      assertThat(new Messages(version(file)).execution(-1, order, execution)).isEqualTo(fields);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tws-173-positions-summary.txt", "tws-200-session.txt"})
  void position(String file) throws IOException {
    for (List<String> fields : recorded(file, "61")) {
      Book.Position position =
          new Book.Position(
              fields.get(2),
              contract(fields, 3),
              decimal(fields.get(14)),
              decimal(fields.get(15)),
              BigDecimal.ONE);

      assertThat(new Messages(version(file)).position(position)).isEqualTo(fields);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tws-165-orders.txt", "tws-173-session-order.txt", "tws-200-session.txt"})
  void error(String file) throws IOException {
    boolean late = version(file) >= 194;
    for (List<String> fields : recorded(file, "4")) {
      int first = late ? 1 : 2;
      Instant at = late ? Instant.ofEpochMilli(Long.parseLong(fields.get(5))) : Instant.EPOCH;

      assertThat(
              new Messages(version(file))
                  .error(
                      Integer.parseInt(fields.get(first)),
                      Integer.parseInt(fields.get(first + 1)),
                      fields.get(first + 2),
                      at))
          .isEqualTo(fields);
    }
  }

  @Test
  void completedOrder() throws IOException {
    List<String> fields = recorded("tws-165-completed.txt", "101").getFirst();
    BigDecimal quantity = new BigDecimal(100);
    Book.Order order =
        new Book.Order(
            1824933227,
            0,
            0,
            "DU1234567",
            contract(fields, 1),
            "BUY",
            quantity,
            "MKT",
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            "DAY",
            "",
            "Filled",
            quantity,
            BigDecimal.ONE);

    assertThat(OpenOrder.completed(order, "20230306 12:28:30 America/Los_Angeles", 165))
        .isEqualTo(fields);
  }

  @Test
  void listOfAnAdvisorsAccountsEndsWithAComma() throws IOException {
    List<String> fields = recorded("tws-165-handshake-advisor.txt", "15").getFirst();
    List<String> accounts = List.of(fields.get(2).split(",", 0));

    assertThat(new Messages(165).accounts(accounts)).isEqualTo(fields);
  }
}
