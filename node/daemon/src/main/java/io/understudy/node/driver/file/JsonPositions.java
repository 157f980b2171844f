package io.understudy.node.driver.file;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.spi.ContractColumns;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.ExpectedSymbol;
import io.understudy.node.spi.PositionsReading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Positions as JSON: an array of {@code {"account", "instrument", "class", "quantity"}}, or an
 * object {@code {"positions": […], "openOrders": n, "writtenAt": time, "lastExecution": id}}. A
 * position may have a symbol instead of the instrument, or the format of IBKR's portfolio endpoint.
 */
final class JsonPositions {
  private static final ImmutableSet<String> FIELDS =
      ImmutableSet.of(
          "account",
          "instrument",
          "class",
          "quantity",
          "side",
          "symbol",
          "currency",
          "expiry",
          "strike",
          "right",
          "multiplier");
  private static final String FORMS = "[...] or {\"positions\": [...], \"openOrders\": 3}";

  /** More zeros than a conid or a count has. */
  private static final int ZEROS_MAX = 20;

  /** Some programs write 3 as 3.0 or as text. */
  private static final Pattern COUNT = Pattern.compile("([0-9]{1,9})(\\.0{1,20})?");

  /** Seconds, or with three more digits milliseconds. */
  private static final Pattern SINCE_1970 =
      Pattern.compile("([0-9]{10}([0-9]{3})?)(\\.[0-9]{1,20})?");

  /** The zone may be Z, +01, +0100 or +01:00. */
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .parseLenient()
          .appendOffset("+HH", "Z")
          .toFormatter(Locale.ROOT);

  /** IBKR returns this many at a time. */
  private static final int PAGE = 100;

  /** Advice for programmers, which Jackson adds to its messages. */
  private static final Pattern FOR_PROGRAMMERS =
      Pattern.compile("(?s)( \\(start marker at |: enable |\\n).*");

  private final ObjectMapper mapper =
      // Otherwise the parser keeps each name that it has met.
      JsonMapper.builder(
              JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();
  private final Path file;
  private final PositionCollector holdings;
  private final EntryReader entries;
  private int count;
  private boolean fromIbkr;

  /** Those of the last position, which the next one usually has too. */
  private ImmutableList<String> fields = ImmutableList.of();

  private ContractColumns contract = new ContractColumns(fields);

  JsonPositions(Path file, FileText text, PositionCollector holdings) {
    this.entries = new EntryReader(text.open());
    this.file = file;
    this.holdings = holdings;
  }

  PositionsReading read() throws DriverException {
    try (JsonParser parser = mapper.createParser(entries)) {
      OptionalInt openOrders = read(parser);
      if (parser.nextToken() != null) {
        throw refused(
            "line " + line(parser), "more text after the end of the positions (remove it)");
      }
      return reading(openOrders);
    } catch (JsonProcessingException e) {
      throw refused(
          "line " + (e.getLocation() == null ? 1 : e.getLocation().getLineNr()),
          "not valid JSON: " + FOR_PROGRAMMERS.matcher(e.getOriginalMessage()).replaceFirst(""));
    } catch (IOException e) {
      if (entries.tooLong()) {
        throw refused("position " + Math.max(count, 1), EntryReader.TOO_LONG);
      }
      throw new UncheckedIOException("reading from memory", e);
    }
  }

  private PositionsReading reading(OptionalInt openOrders) {
    if (fromIbkr && count % PAGE == 0) {
      holdings.remark("IBKR returns %d positions at a time: add the next pages".formatted(PAGE));
    }
    return holdings.reading(fromIbkr ? "JSON of IBKR's portfolio endpoint" : "JSON", openOrders);
  }

  /** Reads one position at a time: a tree of the whole file would take too much memory. */
  private OptionalInt read(JsonParser parser) throws IOException, DriverException {
    if (parser.nextToken() == JsonToken.START_ARRAY) {
      positions(parser);
      return OptionalInt.empty();
    }
    boolean found = false;
    OptionalInt openOrders = OptionalInt.empty();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String field = parser.currentName();
      String place = "line " + line(parser);
      JsonToken value = parser.nextToken();
      if (field.equals("openOrders")) {
        openOrders = openOrders(tree(parser, place));
      } else if (field.equals("writtenAt")) {
        JsonNode time = tree(parser, place);
        if (!time.isNull()) {
          holdings.writtenAt(instant(time));
        }
      } else if (field.equals("lastExecution")) {
        JsonNode id = tree(parser, place);
        holdings.lastExecution(id.isContainerNode() ? "[…]" : id.asText(""));
      } else if (!field.equals("positions")) {
        throw refused(
            place, "unknown field '%s' (expected: %s)".formatted(ExpectedRow.shown(field), FORMS));
      } else if (value == JsonToken.START_ARRAY) {
        positions(parser);
        found = true;
      } else {
        break;
      }
    }
    if (!found) {
      throw refused("line 1", "not a list of positions (expected: " + FORMS + ")");
    }
    return openOrders;
  }

  private OptionalInt openOrders(JsonNode value) throws DriverException {
    Matcher count = COUNT.matcher(plain(value));
    if (!count.matches()) {
      throw refused(
          "openOrders",
          "'%s' is not a number of orders (expected: a whole number >= 0)"
              .formatted(ExpectedRow.shown(value.isValueNode() ? value.asText() : "[…]")));
    }
    return OptionalInt.of(Integer.parseInt(count.group(1)));
  }

  /** A time without its zone could be wrong by hours, and so explain the wrong fills. */
  private Instant instant(JsonNode value) throws DriverException {
    String text = plain(value).strip();
    Matcher since1970 = SINCE_1970.matcher(text);
    if (since1970.matches()) {
      long number = Long.parseLong(since1970.group(1));
      return since1970.group(2) == null
          ? Instant.ofEpochSecond(number)
          : Instant.ofEpochMilli(number);
    }
    try {
      return OffsetDateTime.parse(text.replaceFirst(" ", "T"), TIME).toInstant();
    } catch (DateTimeParseException _) {
      throw refused(
          "writtenAt",
          "'%s' is not a time with its zone (expected: one like 2026-12-18T14:30:00Z, or seconds since 1970)"
              .formatted(ExpectedRow.shown(value.isValueNode() ? text : "[…]")));
    }
  }

  private void positions(JsonParser parser) throws IOException, DriverException {
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      count++;
      entries.beginEntry();
      String place = "line " + line(parser) + ", position " + count;
      JsonNode entry = tree(parser, place);
      if (!entry.isObject()) {
        throw refused(place, "not an object (expected: {...})");
      }
      if (entry.has("conid")) {
        fromIbkr = true;
        ExpectedRow row = row(place, entry, "acctId", "conid", "assetClass", "position");
        holdings.portfolio(place, row, entry.path("model").asText(""));
      } else {
        ImmutableList<String> names = ImmutableList.copyOf(entry.fieldNames());
        if (!names.equals(fields)) {
          fields = names;
          contract = new ContractColumns(names);
          refuseUnknown(place);
        }
        holdings.line(
            place,
            entry.hasNonNull("symbol")
                ? rowWithSymbol(place, entry)
                : row(place, entry, "account", "instrument", "class", "quantity"));
      }
    }
  }

  private JsonNode tree(JsonParser parser, String place) throws IOException, DriverException {
    try {
      return mapper.readTree(parser);
    } catch (NumberFormatException _) {
      // Jackson accepts exponents with more than ten digits.
      throw refused(place, "a number out of range (expected: one like 100 or -2.5)");
    }
  }

  private ExpectedRow row(
      String place,
      JsonNode entry,
      String account,
      String instrument,
      String instrumentClass,
      String quantity)
      throws DriverException {
    return new ExpectedRow(
        text(place, entry, account),
        text(place, entry, instrument),
        text(place, entry, instrumentClass),
        text(place, entry, quantity),
        entry.has("side") ? text(place, entry, "side") : "",
        entry.has("conid")
            ? ExpectedSymbol.ending(entry.path("expiry").asText(""))
            : described(entry, ExpectedSymbol.NONE));
  }

  private ExpectedRow rowWithSymbol(String place, JsonNode entry) throws DriverException {
    return new ExpectedRow(
        text(place, entry, "account"),
        optional(place, entry, "instrument"),
        text(place, entry, "class"),
        text(place, entry, "quantity"),
        optional(place, entry, "side"),
        described(
            entry,
            new ExpectedSymbol(
                text(place, entry, "symbol"),
                optional(place, entry, "currency"),
                optional(place, entry, "expiry"),
                optional(place, entry, "strike"),
                optional(place, entry, "right"),
                optional(place, entry, "multiplier"))));
  }

  private ExpectedSymbol described(JsonNode entry, ExpectedSymbol said) {
    return contract.complete(
        said,
        entry.path("class").asText(""),
        i -> entry.hasNonNull(fields.get(i)) ? plain(entry.get(fields.get(i))) : "");
  }

  private String optional(String place, JsonNode entry, String field) throws DriverException {
    return entry.hasNonNull(field) ? text(place, entry, field) : "";
  }

  private String text(String place, JsonNode entry, String field) throws DriverException {
    JsonNode value = entry.path(field);
    if (value.isMissingNode()) {
      throw refused(place, "no " + field + " (expected: text or a number)");
    }
    if (!value.isTextual() && !value.isNumber()) {
      throw refused(place, field + " is neither text nor a number (expected: one of them)");
    }
    return plain(value);
  }

  /** Jackson reads 756730.0 as 7.5673E+5. */
  private static String plain(JsonNode value) {
    if (value.isBigDecimal()) {
      BigDecimal number = value.decimalValue();
      if (number.scale() < 0 && number.scale() >= -ZEROS_MAX) {
        return number.toPlainString();
      }
    }
    return value.asText();
  }

  private void refuseUnknown(String place) throws DriverException {
    for (int i = 0; i < fields.size(); i++) {
      if (!FIELDS.contains(fields.get(i)) && !contract.indexes().contains(i)) {
        throw refused(
            place,
            "unknown field '%s' (known: %s)"
                .formatted(ExpectedRow.shown(fields.get(i)), String.join(", ", FIELDS)));
      }
    }
  }

  private static int line(JsonParser parser) {
    return parser.currentTokenLocation().getLineNr();
  }

  private DriverException refused(String place, String sentence) {
    return DriverException.permanentError(file + ", " + place + ": " + sentence);
  }
}
