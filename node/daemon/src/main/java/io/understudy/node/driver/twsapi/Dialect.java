package io.understudy.node.driver.twsapi;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Longs;
import io.understudy.node.core.holdings.ContractText;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The messages as a gateway of one server version writes them: the only place that knows which
 * version has which fields.
 *
 * <p>The first field is the kind of message. Most kinds continue with a version of their own, which
 * has been the same in all server versions read here.
 */
final class Dialect {
  static final int OLDEST = 100;

  /** The newest version that the client offers. */
  static final int NEWEST = 187;

  // What changed at which server version.
  private static final int ORDER_STATUS_WITHOUT_VERSION = 131;
  private static final int EXECUTION_WITHOUT_VERSION = 136;
  private static final int OPEN_ORDER_WITHOUT_VERSION = 145;
  private static final int PLACED_ORDER_WITHOUT_VERSION = 145;
  private static final int NOTICES_ESCAPED = 153;
  private static final int NOTICES_WITH_DETAILS = 166;
  private static final int CANCELLATION_WITHOUT_VERSION = 192;
  private static final int NOTICES_WITHOUT_VERSION = 194;

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();
  private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9a-fA-F]{4})");

  /** The end of the year 9999. */
  private static final long SECONDS_MAX = 253_402_300_799L;

  /** The value that old gateways send for "no request". */
  private static final long NO_REQUEST_ONCE = Integer.MAX_VALUE;

  private final int serverVersion;

  Dialect(int serverVersion) {
    this.serverVersion = serverVersion;
  }

  /** The answer to the hello, the only message without a kind: server version, time of day. */
  static TwsResponse.Greeting greeting(byte[] message) throws DriverException {
    Fields fields = new Fields(message);
    long version = fields.number("the server version");
    if (version < OLDEST || version > NEWEST) {
      throw DriverException.permanentError(
          "IB Gateway's API speaks version "
              + version
              + " (expected: "
              + OLDEST
              + " to "
              + NEWEST
              + "): install a supported version of IB Gateway");
    }
    return new TwsResponse.Greeting(
        (int) version, fields.hasMore() ? fields.longText("the time") : "");
  }

  /** The same for the answer to another client; empty for a version that is too old. */
  static Optional<Dialect> spoken(byte[] message) throws DriverException {
    long version = new Fields(message).number("the server version");
    return version >= OLDEST && version <= Integer.MAX_VALUE
        ? Optional.of(new Dialect((int) version))
        : Optional.empty();
  }

  /** The order id in a client's request to place or change an order. */
  long placedOrder(byte[] request) throws DriverException {
    Fields fields = new Fields(request);
    fields.skip(serverVersion < PLACED_ORDER_WITHOUT_VERSION ? 2 : 1, "a new order");
    return fields.number("the id of a new order");
  }

  /** The quantity in the same request. */
  String placedQuantity(byte[] request) throws DriverException {
    Fields fields = new Fields(request);
    fields.skip(serverVersion < PLACED_ORDER_WITHOUT_VERSION ? 2 : 1, "a new order");
    // Its id, 14 fields of the contract, and the action.
    fields.skip(16, "a new order");
    return fields.text("the quantity of a new order");
  }

  /** The terms in the same request; the fields up to them are the same in all versions. */
  OrderTerms terms(byte[] request) throws DriverException {
    Fields fields = new Fields(request);
    fields.skip(serverVersion < PLACED_ORDER_WITHOUT_VERSION ? 2 : 1, "a new order");
    long id = fields.number("the id of a new order");
    fields.skip(14, "the contract of a new order");
    // With another layout, any 0 would make a real order look untransmitted.
    if (!Character.isLetter(fields.word("the action of a new order").charAt(0))) {
      throw Fields.unreadable("the action of a new order");
    }
    // From the quantity to the reference.
    fields.skip(10, "the terms of a new order");
    boolean transmits = !fields.text("whether an order is transmitted").equals("0");
    Long parent = Longs.tryParse(fields.text("the parent of a new order"));
    return new OrderTerms(id, transmits, parent == null ? 0 : parent);
  }

  /** The order id in an open order or a preview; 0 if another client has placed it. */
  long ownOpenOrder(byte[] order, int client) throws DriverException {
    Fields fields = new Fields(order);
    fields.skip(serverVersion < OPEN_ORDER_WITHOUT_VERSION ? 2 : 1, "an order");
    long orderId = fields.number("the id of an order");
    // The contract, and the terms up to the reference.
    fields.skip(22, "an order");
    return fields.number("the client of an order") == client ? orderId : 0;
  }

  /** The order id in a client's request to cancel an order. */
  long cancelledOrder(byte[] request) throws DriverException {
    Fields fields = new Fields(request);
    fields.skip(serverVersion < CANCELLATION_WITHOUT_VERSION ? 2 : 1, "a cancellation");
    return fields.number("the id of a cancelled order");
  }

  /** The fields of a notice that follow its kind. */
  String written(Notice notice, Instant at) {
    String fields = notice.request() + "\0" + notice.code() + "\0" + notice.text() + "\0";
    return serverVersion < NOTICES_WITHOUT_VERSION
        ? "2\0" + fields + (serverVersion < NOTICES_WITH_DETAILS ? "" : "\0")
        : fields + "\0" + at.toEpochMilli() + "\0";
  }

  /** The fields that follow the kind in the status of an order that IBKR has never had. */
  String unfilled(long order, String status, String remaining, int client) {
    // Between remaining and client: average price, permanent id, parent, last price.
    String fields =
        String.join("\0", "" + order, status, "0", remaining, "0", "0", "0", "0", "" + client, "");
    // The version went when the capped price came.
    return (serverVersion < ORDER_STATUS_WITHOUT_VERSION
            ? String.join("\0", "6", fields)
            : String.join("\0", fields, "0"))
        + "\0";
  }

  /** The order id in the status of an order; 0 if another client has placed it. */
  long ownOrder(byte[] status, int client) throws DriverException {
    Fields fields = new Fields(status);
    fields.skip(serverVersion < ORDER_STATUS_WITHOUT_VERSION ? 2 : 1, "an order's status");
    long orderId = fields.number("the order of a status");
    fields.skip(7, "the status of an order");
    return fields.number("the client of an order's status") == client ? orderId : 0;
  }

  TwsResponse read(byte[] message) throws DriverException {
    Fields fields = new Fields(message);
    long kind = fields.number("its kind");
    if (kind < 0 || kind > Integer.MAX_VALUE) {
      throw Fields.unreadable("its kind");
    }
    return switch ((int) kind) {
      case 3 -> orderStatus(fields);
      case 4 -> notice(fields);
      case 5 -> openOrder(fields);
      case 9 -> new TwsResponse.NextOrderId(versioned(fields).number("the next order id"));
      case 11 -> execution(fields);
      case 15 -> accounts(versioned(fields));
      case 49 -> time(versioned(fields));
      case 53 -> new TwsResponse.OrdersEnd();
      case 55 ->
          new TwsResponse.ExecutionsEnd(versioned(fields).number("the request of executions"));
      case 61 -> position(versioned(fields));
      case 62 -> new TwsResponse.PositionsEnd();
      case 63 -> accountValue(versioned(fields));
      case 64 -> new TwsResponse.SummaryEnd(versioned(fields).number("the request of a summary"));
      case 101 -> completedOrder(fields);
      case 102 -> new TwsResponse.CompletedEnd();
      default -> new TwsResponse.Unrequested();
    };
  }

  private static Fields versioned(Fields fields) throws DriverException {
    fields.skip(1, "its version");
    return fields;
  }

  /** An advisor's list ends with a comma. */
  private static TwsResponse accounts(Fields fields) throws DriverException {
    return new TwsResponse.Accounts(
        ImmutableSet.copyOf(COMMAS.split(fields.longText("the list of accounts"))));
  }

  private static TwsResponse time(Fields fields) throws DriverException {
    long seconds = fields.number("the time");
    if (seconds < 0 || seconds > SECONDS_MAX) {
      throw Fields.unreadable("the time");
    }
    return new TwsResponse.Time(Instant.ofEpochSecond(seconds));
  }

  private TwsResponse notice(Fields fields) throws DriverException {
    if (serverVersion < NOTICES_WITHOUT_VERSION) {
      fields.skip(1, "the version of a notice");
    }
    long request = fields.number("the request of a notice");
    long code = fields.number("the code of a notice");
    String text = fields.longText("the text of a notice");
    // What follows from 166 on, the details of a refused order and the time, is not needed.
    if (code < 0 || code > Integer.MAX_VALUE) {
      throw Fields.unreadable("the code of a notice");
    }
    return new TwsResponse.Notified(
        new Notice(
            request == NO_REQUEST_ONCE ? Notice.NO_REQUEST : request, (int) code, line(text)));
  }

  private String line(String text) {
    String plain = Sentence.cut(text);
    if (serverVersion >= NOTICES_ESCAPED) {
      plain =
          ESCAPE
              .matcher(plain)
              .replaceAll(escape ->
                  Matcher.quoteReplacement(
                      String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
    }
    return CharMatcher.javaIsoControl().trimAndCollapseFrom(plain, ' ');
  }

  private static TwsResponse position(Fields fields) throws DriverException {
    String account = fields.word("the account of a position");
    String instrument = instrument(fields, "the contract of a position");
    Instrument description = description(fields, "the contract of a position");
    if (description.instrumentClass().isEmpty()) {
      throw Fields.unreadable("the security type of a position");
    }
    BigDecimal quantity = fields.decimal("the quantity of a position");
    fields.skip(1, "the average cost of a position");
    fields.end("the end of a position");
    return new TwsResponse.PositionReport(
        new Position(account, instrument, description.instrumentClass(), quantity, description));
  }

  /** The ten fields that follow a conid. */
  static Instrument description(Fields fields, String name) throws DriverException {
    String symbol = fields.longText(name);
    String instrumentClass = fields.longText(name);
    // A time and a zone may follow the date.
    String expiry = fields.longText(name).replaceFirst("(?s)\\D.*", "");
    String strike = fields.longText(name);
    String right = fields.longText(name);
    String multiplier = fields.longText(name);
    // Exchange.
    fields.skip(1, name);
    String currency = fields.longText(name);
    String month = ContractMonth.of(fields.longText(name), expiry);
    // Trading class.
    fields.skip(1, name);
    Instrument given =
        new Instrument(symbol, instrumentClass, currency, expiry, strike, right, month);
    return ContractText.read(symbol, instrumentClass, currency)
        .filter(_ -> given.expiry().isEmpty())
        .orElse(given)
        .sized(multiplier);
  }

  /** An unreadable execution makes a list incomplete, and does not end the connection. */
  private TwsResponse execution(Fields fields) throws DriverException {
    if (serverVersion < EXECUTION_WITHOUT_VERSION) {
      fields.skip(1, "the version of an execution");
    }
    long request = fields.number("the request of an execution");
    try {
      return new TwsResponse.Executed(request, Optional.of(ExecutionReport.read(fields)));
    } catch (DriverException _) {
      return new TwsResponse.Executed(request, Optional.empty());
    }
  }

  /**
   * The place of the status changes with the version and the type of the order, so it is found by
   * its word. The user's free text, the reference, lies before the permanent id.
   */
  private static TwsResponse completedOrder(Fields fields) throws DriverException {
    // The contract, and the terms as in an open order up to the reference.
    fields.skip(22, "a completed order");
    long permanentId = fields.number("the permanent id of a completed order");
    OpenOrder.Status status = OpenOrder.Status.UNKNOWN;
    while (status == OpenOrder.Status.UNKNOWN && fields.hasMore()) {
      status = OpenOrder.Status.of(fields.longText("a completed order"));
    }
    return new TwsResponse.Completed(permanentId, status);
  }

  /** IBKR's conid; that every position and order has one was not verified. */
  private static String instrument(Fields fields, String name) throws DriverException {
    long conid = fields.number(name);
    if (conid <= 0) {
      throw Fields.unreadable(name);
    }
    return Long.toString(conid);
  }

  /**
   * The beginning of an open order, which is the same in all versions. The rest changes with nearly
   * every version and with the type of the order, up to 156 fields; the state of the order, which
   * is among them, comes again as its status.
   */
  private TwsResponse openOrder(Fields fields) throws DriverException {
    if (serverVersion < OPEN_ORDER_WITHOUT_VERSION) {
      fields.skip(1, "the version of an order");
    }
    long orderId = fields.number("the id of an order");
    // Combinations share a conid (28812380 in a recording), or may have none, so any will do.
    long conid = fields.number("the contract of an order");
    Instrument description = description(fields, "the contract of an order");
    String action = fields.word("the action of an order");
    String quantity = fields.text("the quantity of an order");
    // Order type, limit price, second price, time in force, group of orders.
    fields.skip(5, "the terms of an order");
    String account = fields.text("the account of an order");
    // Open or close, origin.
    fields.skip(2, "the origin of an order");
    String reference = Sentence.cut(fields.longText("the reference of an order"));
    long clientId = fields.number("the client of an order");
    long permanentId = fields.number("the permanent id of an order");
    return new TwsResponse.Ordered(
        new OpenOrder(
            new OpenOrder.Key(permanentId, clientId, orderId),
            account,
            Long.toString(conid),
            action,
            Fields.toDecimal(quantity),
            OpenOrder.Status.UNKNOWN,
            reference,
            description));
  }

  private TwsResponse orderStatus(Fields fields) throws DriverException {
    if (serverVersion < ORDER_STATUS_WITHOUT_VERSION) {
      fields.skip(1, "the version of an order's status");
    }
    long orderId = fields.number("the order of a status");
    String status = fields.text("the status of an order");
    // Filled, remaining, average price.
    fields.skip(3, "the status of an order");
    long permanentId = fields.number("the permanent id of an order's status");
    // Parent, last price.
    fields.skip(2, "the status of an order");
    long clientId = fields.number("the client of an order's status");
    return new TwsResponse.OrderStatus(
        new OpenOrder.Key(permanentId, clientId, orderId), OpenOrder.Status.of(status));
  }

  private static TwsResponse accountValue(Fields fields) throws DriverException {
    return new TwsResponse.Summed(
        fields.number("the request of a summary"),
        new AccountValue(
            fields.word("the account of a summary"),
            fields.word("the tag of a summary"),
            fields.text("the value of a summary"),
            fields.text("the currency of a summary")));
  }
}
