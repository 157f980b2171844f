package io.understudy.node.driver.twsapi;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * The few messages of trading clients that concern orders and their ids, in text and in protobuf.
 * The numbers of the protobuf fields are those of version 10.46 of the API.
 */
final class OrderMessages {
  // Requests.
  static final int PLACE_ORDER = 3;
  static final int CANCEL_ORDER = 4;
  static final int EXERCISE_OPTIONS = 21;
  static final int CANCEL_ALL = 58;
  static final int START = 71;

  // Answers.
  static final int ORDER_STATUS = 3;
  static final int NOTICE = 4;
  static final int OPEN_ORDER = 5;
  static final int NEXT_ORDER_ID = 9;
  static final int ACCOUNTS = 15;

  // Fields in protobuf. Each of these messages has its id in the first.
  private static final int ID = 1;
  private static final int ORDER = 3;
  private static final int ORDER_CLIENT = 1;
  private static final int PARENT = 4;
  private static final int ACTION = 5;
  private static final int QUANTITY = 6;
  private static final int TRANSMIT = 66;
  private static final int ATTACHED_ORDERS = 4;
  private static final int STOP_LOSS_ID = 1;
  private static final int PROFIT_TAKER_ID = 3;
  private static final int STATUS = 2;
  private static final int STATUS_FILLED = 3;
  private static final int STATUS_REMAINING = 4;
  private static final int STATUS_AVERAGE_PRICE = 5;
  private static final int STATUS_PERMANENT_ID = 6;
  private static final int STATUS_PARENT = 7;
  private static final int STATUS_LAST_PRICE = 8;
  private static final int STATUS_CLIENT = 9;
  private static final int STATUS_CAPPED_PRICE = 11;
  private static final int NOTICE_TIME = 2;
  private static final int NOTICE_CODE = 3;
  private static final int NOTICE_TEXT = 4;

  private static final String INACTIVE = "Inactive";

  private OrderMessages() {}

  /** Whether it places or changes an order, or exercises options. */
  static boolean orders(Message request) {
    return request.kind() == PLACE_ORDER || request.kind() == EXERCISE_OPTIONS;
  }

  static boolean cancels(Message request) {
    return request.kind() == CANCEL_ORDER || request.kind() == CANCEL_ALL;
  }

  /** The id in {@link #START}, {@link #EXERCISE_OPTIONS} or {@link #NEXT_ORDER_ID}. */
  static long id(Message message) throws DriverException {
    if (message.isProtobuf()) {
      return number(parsed(message.body()), ID);
    }
    Fields fields = new Fields(message.body());
    fields.skip(1, "its version");
    return fields.number("its id");
  }

  /** The same message with another {@link #id}. */
  static Message withId(Message message, int id) throws DriverException {
    byte[] body = message.body();
    if (message.isProtobuf()) {
      return message.withBody(
          parsed(body).toBuilder()
              .addField(ID, UnknownFieldSet.Field.newBuilder().addVarint(id).build())
              .build()
              .toByteArray());
    }
    int start = Bytes.indexOf(body, (byte) 0) + 1;
    byte[] rest = Arrays.copyOfRange(body, start, body.length);
    return message.withBody(
        Bytes.concat(
            Arrays.copyOf(body, start),
            Integer.toString(id).getBytes(US_ASCII),
            Arrays.copyOfRange(rest, Bytes.indexOf(rest, (byte) 0), rest.length)));
  }

  /** The ids in {@link #PLACE_ORDER}: the order's own, and those of orders attached to it. */
  static ImmutableList<Long> placed(Message request, Dialect dialect) throws DriverException {
    if (!request.isProtobuf()) {
      return ImmutableList.of(dialect.placedOrder(request.text()));
    }
    UnknownFieldSet order = parsed(request.body());
    UnknownFieldSet attached = parsed(bytes(order, ATTACHED_ORDERS).toByteArray());
    ImmutableList.Builder<Long> ids = ImmutableList.builder();
    return ids.add(number(order, ID))
        .addAll(attached.getField(STOP_LOSS_ID).getVarintList())
        .addAll(attached.getField(PROFIT_TAKER_ID).getVarintList())
        .build();
  }

  /** The terms in {@link #PLACE_ORDER}. */
  static OrderTerms terms(Message request, Dialect dialect) {
    try {
      if (!request.isProtobuf()) {
        return dialect.terms(request.text());
      }
      UnknownFieldSet fields = parsed(request.body());
      UnknownFieldSet order = parsed(bytes(fields, ORDER).toByteArray());
      // IBKR's library leaves the field out for an untransmitted order.
      boolean transmits = number(order, TRANSMIT) != 0 || !order.hasField(ACTION);
      return new OrderTerms(number(fields, ID), transmits, number(order, PARENT));
    } catch (DriverException _) {
      return OrderTerms.plain(subject(request, dialect));
    }
  }

  /** The order id in an {@link #OPEN_ORDER}; 0 unless it is known to be this client's. */
  static long ownOpenOrder(Message order, Dialect dialect, int client) {
    try {
      if (!order.isProtobuf()) {
        return dialect.ownOpenOrder(order.text(), client);
      }
      UnknownFieldSet fields = parsed(order.body());
      UnknownFieldSet terms = parsed(bytes(fields, ORDER).toByteArray());
      return number(terms, ORDER_CLIENT) == client ? number(fields, ID) : 0;
    } catch (DriverException _) {
      return 0;
    }
  }

  /** An {@link #ORDER_STATUS} or a {@link #NOTICE}; the notice may lack its text. */
  static TwsResponse answer(Message message, Dialect dialect) throws DriverException {
    if (!message.isProtobuf()) {
      return dialect.read(message.text());
    }
    UnknownFieldSet fields = parsed(message.body());
    long id = number(fields, ID);
    return message.kind() == NOTICE
        ? new TwsResponse.Notified(new Notice(id, (int) number(fields, NOTICE_CODE), ""))
        : new TwsResponse.OrderStatus(
            new OpenOrder.Key(
                number(fields, STATUS_PERMANENT_ID), number(fields, STATUS_CLIENT), id),
            OpenOrder.Status.of(bytes(fields, STATUS).toStringUtf8()));
  }

  /** The order id in an {@link #ORDER_STATUS}; 0 if another client has placed the order. */
  static long ownOrder(Message status, Dialect dialect, int client) throws DriverException {
    if (!status.isProtobuf()) {
      return dialect.ownOrder(status.text(), client);
    }
    UnknownFieldSet fields = parsed(status.body());
    return number(fields, STATUS_CLIENT) == client ? number(fields, ID) : 0;
  }

  /** The id by which the client knows a request that trades; {@link Notice#NO_REQUEST} for none. */
  static long subject(Message request, Dialect dialect) {
    try {
      return switch (request.kind()) {
        case PLACE_ORDER -> placed(request, dialect).getFirst();
        case CANCEL_ORDER ->
            request.isProtobuf() ? id(request) : dialect.cancelledOrder(request.text());
        case EXERCISE_OPTIONS -> id(request);
        default -> Notice.NO_REQUEST;
      };
    } catch (DriverException _) {
      return Notice.NO_REQUEST;
    }
  }

  /** A notice in the form of the request that it answers, so that its client can read it. */
  static Message notice(Message request, Dialect dialect, Notice notice, Instant at) {
    if (!request.isProtobuf()) {
      return request.inSameForm(NOTICE, dialect.written(notice, at).getBytes(US_ASCII));
    }
    ByteString text = ByteString.copyFromUtf8(notice.text());
    return request.inSameForm(
        NOTICE,
        UnknownFieldSet.newBuilder()
            .mergeVarintField(ID, (int) notice.request())
            .addField(
                NOTICE_TIME,
                UnknownFieldSet.Field.newBuilder().addVarint(at.toEpochMilli()).build())
            .mergeVarintField(NOTICE_CODE, notice.code())
            .mergeLengthDelimitedField(NOTICE_TEXT, text)
            .build()
            .toByteArray());
  }

  /** The status of a rejected order, in the form of the request that was to place it. */
  static Message inactive(Message request, Dialect dialect, int client) {
    long id = subject(request, dialect);
    String remaining = quantity(request, dialect).toPlainString();
    if (!request.isProtobuf()) {
      return request.inSameForm(
          ORDER_STATUS, dialect.unfilled(id, INACTIVE, remaining, client).getBytes(US_ASCII));
    }
    // IBKR's library reads a field that is left out as the highest number, not as 0.
    UnknownFieldSet.Field noPrice = UnknownFieldSet.Field.newBuilder().addFixed64(0).build();
    return request.inSameForm(
        ORDER_STATUS,
        UnknownFieldSet.newBuilder()
            .mergeVarintField(ID, (int) id)
            .mergeLengthDelimitedField(STATUS, ByteString.copyFromUtf8(INACTIVE))
            .mergeLengthDelimitedField(STATUS_FILLED, ByteString.copyFromUtf8("0"))
            .mergeLengthDelimitedField(STATUS_REMAINING, ByteString.copyFromUtf8(remaining))
            .addField(STATUS_AVERAGE_PRICE, noPrice)
            .mergeVarintField(STATUS_PERMANENT_ID, 0)
            .mergeVarintField(STATUS_PARENT, 0)
            .addField(STATUS_LAST_PRICE, noPrice)
            .mergeVarintField(STATUS_CLIENT, client)
            .addField(STATUS_CAPPED_PRICE, noPrice)
            .build()
            .toByteArray());
  }

  /** The quantity in {@link #PLACE_ORDER}; 0 if it has none. */
  private static BigDecimal quantity(Message request, Dialect dialect) {
    try {
      String text =
          request.isProtobuf()
              ? bytes(parsed(bytes(parsed(request.body()), ORDER).toByteArray()), QUANTITY)
                  .toStringUtf8()
              : dialect.placedQuantity(request.text());
      return Fields.toDecimal(text).orElse(BigDecimal.ZERO);
    } catch (DriverException _) {
      return BigDecimal.ZERO;
    }
  }

  private static UnknownFieldSet parsed(byte[] bytes) throws DriverException {
    try {
      return UnknownFieldSet.parseFrom(bytes);
    } catch (InvalidProtocolBufferException _) {
      throw Fields.unreadable("the protobuf");
    }
  }

  /** A field that is left out is 0. */
  private static long number(UnknownFieldSet fields, int field) throws DriverException {
    List<Long> values = fields.getField(field).getVarintList();
    if (values.isEmpty() && fields.hasField(field)) {
      throw Fields.unreadable("field " + field);
    }
    return values.isEmpty() ? 0 : values.getLast();
  }

  private static ByteString bytes(UnknownFieldSet fields, int field) {
    return ByteString.copyFrom(fields.getField(field).getLengthDelimitedList());
  }
}
