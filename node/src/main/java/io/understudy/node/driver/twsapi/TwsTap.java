package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.OrderMessages.EXERCISE_OPTIONS;
import static io.understudy.node.driver.twsapi.OrderMessages.NEXT_ORDER_ID;
import static io.understudy.node.driver.twsapi.OrderMessages.NOTICE;
import static io.understudy.node.driver.twsapi.OrderMessages.ORDER_STATUS;
import static io.understudy.node.driver.twsapi.OrderMessages.PLACE_ORDER;
import static io.understudy.node.driver.twsapi.OrderMessages.START;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.twsapi.Frames.Pass;
import io.understudy.node.driver.twsapi.Frames.Pause;
import io.understudy.node.driver.twsapi.Frames.Verdict;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.RelayTap;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Follows the connections of trading clients: shows their orders to the {@link OrderWatch}, and
 * lets the {@link OrderIdKeeper} decide about order ids. The only message that it changes is the
 * gateway's next order id. What it cannot read passes unchanged.
 *
 * <p>An order waits for its {@link OrderHold}, and so does all that cannot be read. What follows on
 * the connection stays behind it, because it may name that order.
 *
 * <p>While orders are refused, it answers them in the gateway's place. A request that may trade is
 * kept back until it is whole, so the gateway never has half of a refused one.
 */
public final class TwsTap implements RelayTap {
  private static final byte[] PREAMBLE = "API\0".getBytes(StandardCharsets.US_ASCII);

  private final OrderWatch orders;
  private final OrderIdKeeper ids;
  private final BooleanSupplier refusesOrders;
  private final OrderHold hold;

  public TwsTap(
      OrderWatch orders, OrderIdKeeper ids, BooleanSupplier refusesOrders, OrderHold hold) {
    this.hold = hold;
    this.refusesOrders = refusesOrders;
    this.orders = orders;
    this.ids = ids;
  }

  @Override
  public void opened(Epoch epoch) {
    ids.serve(epoch);
  }

  @Override
  public Conversation begin() {
    return new Talk();
  }

  private final class Talk implements Conversation {
    private final Frames requests = new Frames(PREAMBLE.length, new Requests());
    private final Frames answers = new Frames(0, new Answers());
    private int preambleSeen;
    private boolean otherProtocol;
    private boolean greeted;
    private Optional<Dialect> dialect = Optional.empty();
    private OptionalInt client = OptionalInt.empty();
    private boolean orderWaits;

    /** What is next on the connection has been held already. */
    private boolean held;

    private Runnable wake = () -> {};

    @Override
    public void wakeWith(Runnable value) {
      wake = value;
    }

    @Override
    public Passage toGateway(ByteBuffer bytes) {
      for (int at = bytes.position(); preambleSeen < PREAMBLE.length && at < bytes.limit(); at++) {
        if (bytes.get(at) != PREAMBLE[preambleSeen++]) {
          otherProtocol = true;
          orders.missed(this);
        }
      }
      if (!otherProtocol) {
        return requests.pass(bytes);
      }
      Optional<CompletableFuture<Void>> copied = holdOnce();
      return new Passage(copied.isPresent() ? ByteBuffer.allocate(0) : bytes, copied, true);
    }

    /** Called again after the pause that it returns. */
    private Optional<CompletableFuture<Void>> holdOnce() {
      Optional<CompletableFuture<Void>> copied = held ? Optional.empty() : hold.hold();
      held = copied.isPresent();
      return copied;
    }

    @Override
    public Passage toClient(ByteBuffer bytes) {
      return otherProtocol ? Conversation.super.toClient(bytes) : answers.pass(bytes);
    }

    @Override
    public void end() {
      orders.ended(this);
    }

    private Verdict unread(Message message) {
      orders.missed(this);
      return new Pass(message);
    }

    private Verdict request(Message request) throws DriverException {
      if (request.kind() == START) {
        long id = OrderMessages.id(request);
        if (client.isEmpty() && id == (int) id) {
          client = OptionalInt.of((int) id);
        }
        return new Pass(request);
      }
      // Without a dialect there can be no answer, and the relay resets the connection.
      if (refusesOrders.getAsBoolean() && dialect.isPresent()) {
        return refuse(request, dialect.get());
      }
      if (request.kind() != PLACE_ORDER && request.kind() != EXERCISE_OPTIONS) {
        return new Pass(request);
      }
      if (client.isEmpty() || dialect.isEmpty()) {
        return unread(request);
      }
      ImmutableList<Long> named =
          request.kind() == PLACE_ORDER
              ? OrderMessages.placed(request, dialect.get())
              : ImmutableList.of(OrderMessages.id(request));
      Optional<CompletableFuture<Void>> pause =
          named.stream()
              .filter(OrderIds::isOrderId)
              .max(Long::compare)
              .flatMap(highest -> ids.admit(client.getAsInt(), highest.intValue()));
      if (pause.isPresent() && !orderWaits) {
        ids.count(OrderIdEvent.WAITED);
      }
      orderWaits = pause.isPresent();
      if (orderWaits) {
        return new Pause(pause.orElseThrow());
      }
      if (request.kind() == PLACE_ORDER) {
        named.forEach(id -> orders.submitted(client.getAsInt(), id));
      }
      return new Pass(request);
    }

    private Verdict refuse(Message request, Dialect spoken) {
      orderWaits = false;
      CompletableFuture<Void> answered =
          answers.insert(ReadOnlyApi.refusal(request, spoken, Instant.now()));
      wake.run();
      return new Frames.Drop(answered);
    }

    private Verdict answer(Message answer) throws DriverException {
      if (!greeted) {
        greeted = true;
        dialect = Dialect.spoken(answer.bytes());
        return dialect.isPresent() ? new Pass(answer) : unread(answer);
      }
      if (client.isEmpty() || dialect.isEmpty()) {
        return new Pass(answer);
      }
      int own = client.getAsInt();
      if (answer.kind() == NEXT_ORDER_ID) {
        return nextOrderId(own, answer);
      }
      orders.told(own, OrderMessages.answer(answer, dialect.get()));
      if (answer.kind() == ORDER_STATUS) {
        // The order may be older than the record, or have passed a node of an older version.
        long order = OrderMessages.ownOrder(answer, dialect.get(), own);
        if (OrderIds.isOrderId(order)) {
          ids.seen(own, (int) order);
        }
      }
      return new Pass(answer);
    }

    private Verdict nextOrderId(int own, Message answer) throws DriverException {
      long offered = OrderMessages.id(answer);
      if (offered < 0 || offered > OrderIds.LAST) {
        return new Pass(answer);
      }
      return switch (ids.next(own, (int) offered)) {
        case OrderIdKeeper.Later(var when) -> new Pause(when);
        case OrderIdKeeper.Given(int id) ->
            new Pass(id == offered ? answer : OrderMessages.withId(answer, id));
      };
    }

    private abstract class Direction implements Frames.Reader {
      abstract Verdict decide(Message message) throws DriverException;

      @Override
      public Verdict read(Message message) {
        try {
          return decide(message);
        } catch (DriverException _) {
          return unread(message);
        }
      }

      @Override
      public void missed() {
        orders.missed(Talk.this);
      }
    }

    private final class Requests extends Direction {
      @Override
      public boolean wants(Message start) {
        return start.kind() == START || mayTrade(start);
      }

      @Override
      public boolean mayTrade(Message start) {
        return !ReadOnlyApi.allows(start);
      }

      @Override
      Verdict decide(Message message) throws DriverException {
        boolean order = message.kind() == PLACE_ORDER || message.kind() == EXERCISE_OPTIONS;
        Optional<CompletableFuture<Void>> copied = order ? holdOnce() : Optional.empty();
        if (copied.isPresent()) {
          return new Pause(copied.orElseThrow());
        }
        Verdict verdict = request(message);
        held = verdict instanceof Pause;
        return verdict;
      }

      @Override
      public Optional<CompletableFuture<Void>> beforeUnread() {
        return holdOnce();
      }
    }

    private final class Answers extends Direction {
      @Override
      public boolean wants(Message start) {
        int kind = start.kind();
        return !greeted || kind == NEXT_ORDER_ID || kind == ORDER_STATUS || kind == NOTICE;
      }

      @Override
      Verdict decide(Message message) throws DriverException {
        return answer(message);
      }
    }
  }
}
