package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.OrderMessages.ACCOUNTS;
import static io.understudy.node.driver.twsapi.OrderMessages.CANCEL_ORDER;
import static io.understudy.node.driver.twsapi.OrderMessages.NEXT_ORDER_ID;
import static io.understudy.node.driver.twsapi.OrderMessages.NOTICE;
import static io.understudy.node.driver.twsapi.OrderMessages.OPEN_ORDER;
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
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import io.understudy.node.spi.RelayTap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Follows the connections of trading clients: shows their beginning to the {@link AdmissionWatch}
 * and their orders to the {@link OrderWatch}, and lets the {@link OrderIdKeeper} decide about order
 * ids. The only message that it changes is the gateway's next order id. What it cannot read passes
 * unchanged.
 *
 * <p>An order waits for its {@link OrderHold}, and so does all that cannot be read. What follows on
 * the connection stays behind it, because it may name that order. A new order then waits for room
 * among the {@link UnansweredOrders}, and each request for its turn in the {@link
 * RequestAllowance}.
 *
 * <p>While orders are refused, it answers them in the gateway's place. A request that may trade is
 * kept back until it is whole, so the gateway never has half of a refused one.
 */
public final class TwsTap implements RelayTap {
  private static final byte[] PREAMBLE = "API\0".getBytes(StandardCharsets.US_ASCII);

  /** A client that reads none of so many refusals is reset. */
  private static final int UNREAD_REFUSALS_MAX = 2_000;

  /**
   * IBKR needs a round trip to reject an order. vnpy enters an order in its books only after it has
   * sent it, and overlooks a status that comes sooner.
   */
  private static final Duration REJECTION_DELAY = Duration.ofMillis(100);

  private final OrderWatch orders;
  private final AdmissionWatch admissions;
  private final OrderIdKeeper ids;
  private final BooleanSupplier refusesOrders;
  private final OrderHold hold;
  private final RequestAllowance allowance;
  private final BacklogMemory memory;
  private OrderIntake intake = OrderIntake.NONE;

  public TwsTap(
      OrderWatch orders,
      OrderIdKeeper ids,
      BooleanSupplier refusesOrders,
      OrderHold hold,
      RequestAllowance allowance,
      BacklogMemory memory,
      AdmissionWatch admissions) {
    this.admissions = admissions;
    this.allowance = allowance;
    this.memory = memory;
    this.hold = hold;
    this.refusesOrders = refusesOrders;
    this.orders = orders;
    this.ids = ids;
  }

  @Override
  public void opened(Epoch epoch, OrderIntake account) {
    intake = account;
    ids.serve(epoch);
  }

  @Override
  public Conversation begin() {
    return new Talk();
  }

  @Override
  public void notConnected(ByteBuffer first) {
    int length = Math.min(first.remaining(), PREAMBLE.length);
    if (first.slice(first.position(), length).equals(ByteBuffer.wrap(PREAMBLE, 0, length))) {
      admissions.begin().ended();
    }
  }

  private Optional<Undelivered> refusal() {
    return intake.readsOnly()
        ? Optional.of(Undelivered.HALT)
        : Optional.of(Undelivered.DIFFERENCE).filter(_ -> refusesOrders.getAsBoolean());
  }

  private final class Talk implements Conversation {
    private final RequestTurns turns = new RequestTurns(allowance, intake);
    private final UnansweredOrders unanswered =
        new UnansweredOrders(allowance.perSecond(), intake, allowance.clock());
    private final Leftovers leftovers = new Leftovers(allowance.clock());
    private final RequestBacklog backlog =
        new RequestBacklog(
            PREAMBLE.length, memory.share(), hold, turns, intake, TwsTap.this::refusal, this::name);
    private final Frames requests = new Frames(PREAMBLE.length, new Requests());
    private final Frames answers = new Frames(0, new Answers());
    private final AdmissionWatch.Program program = admissions.begin();
    private int preambleSeen;
    private boolean otherProtocol;
    private boolean greeted;
    private boolean hasAccounts;
    private boolean hasOrderId;
    private Optional<Dialect> dialect = Optional.empty();
    private OptionalInt client = OptionalInt.empty();
    private boolean orderWaits;

    /** The first id that the client was given. Older orders may have bypassed every relay. */
    private OptionalInt firstId = OptionalInt.empty();

    /** Whether an order may have passed without its id being noted. */
    private boolean idsMissed;

    /** Whether the gateway was left to read all requests, and to close the connection itself. */
    private boolean endsCleanly;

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
          program.waits(false);
          orders.missed(this);
        }
      }
      if (otherProtocol) {
        Optional<CompletableFuture<Void>> pause = backlog.passUnreadable();
        return new Passage(pause.isPresent() ? ByteBuffer.allocate(0) : bytes, pause, true);
      }
      long waitingBefore = backlog.tradingBytes();
      backlog.add(bytes);
      if (backlog.tradingBytes() > waitingBefore) {
        leftovers.ordersArrived(waitingBefore, backlog.tradingBytes());
      }
      Passage passage = requests.pass(backlog::unpassed);
      leftovers.passed(passage.bytes().remaining());
      // Only after the pass: writing an answer can end the connection.
      if (answers.insertionsWaiting() > 0) {
        wake.run();
      }
      if (answers.insertionsWaiting() > UNREAD_REFUSALS_MAX) {
        throw new UncheckedIOException(new IOException("the client does not read its refusals"));
      }
      return passage;
    }

    @Override
    public boolean readsAhead() {
      return backlog.hasRoom();
    }

    @Override
    public void delivered() {
      backlog.delivered();
    }

    @Override
    public Passage toClient(ByteBuffer bytes) {
      return otherProtocol ? Conversation.super.toClient(bytes) : answers.pass(bytes);
    }

    @Override
    public void clientGone() {
      leftovers.programGone();
    }

    @Override
    public void finished() {
      endsCleanly = true;
    }

    @Override
    public void cutOff(Supplier<ByteBuffer> unread) {
      endsCleanly = false;
      if (!otherProtocol) {
        backlog.addCutOff(unread.get());
      }
    }

    @Override
    public void end() {
      program.ended();
      orders.ended(this);
      ImmutableList<UnansweredOrders.Request> left = unanswered.end();
      if (!endsCleanly) {
        reportUnanswered(left);
      }
      backlog.end();
    }

    private void reportUnanswered(ImmutableList<UnansweredOrders.Request> left) {
      Undelivered reason = intake.cutOff();
      int named = Math.min(left.size(), OrderIntake.NAMED_MAX);
      for (UnansweredOrders.Request one : left.subList(0, named)) {
        String kind = one.kind() == UnansweredOrders.Kind.CANCELLATION ? "cancellation" : "order";
        intake.undelivered(reason, name(kind, one.id()) + OrderIntake.MAY_HAVE_ARRIVED);
      }
      if (left.size() > named) {
        intake.undeliveredUnnamed(reason, left.size() - named);
      }
    }

    private String name(Optional<Message> request) {
      String kind =
          request
              .map(one ->
                  OrderMessages.orders(one)
                      ? "order"
                      : OrderMessages.cancels(one) ? "cancellation" : "other")
              .orElse("unreadable");
      long id =
          request
              .flatMap(one -> dialect.map(spoken -> OrderMessages.subject(one, spoken)))
              .orElse(Notice.NO_REQUEST);
      return name(kind, id);
    }

    private String name(String kind, long id) {
      return "request=%s client_id=%d order_id=%d".formatted(kind, client.orElse(-1), id);
    }

    private Verdict unread(Message message) {
      idsMissed = true;
      orders.missed(this);
      return new Pass(message);
    }

    private Verdict request(Message request) throws DriverException {
      if (request.kind() == START) {
        long id = OrderMessages.id(request);
        if (client.isEmpty() && id == (int) id) {
          client = OptionalInt.of((int) id);
          program.waits(true);
        }
        return new Pass(request);
      }
      if (!OrderMessages.orders(request)) {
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

    private Verdict refuse(Message request, Dialect spoken, Undelivered reason) {
      boolean rejects =
          request.kind() == PLACE_ORDER && isNew(OrderMessages.subject(request, spoken));
      long early = backlog.next().arrivedAt() + REJECTION_DELAY.toNanos() - System.nanoTime();
      if (rejects && early > 0) {
        return new Pause(
            new CompletableFuture<Void>().completeOnTimeout(null, early, TimeUnit.NANOSECONDS));
      }
      orderWaits = false;
      backlog.refuseNext(reason);
      answers.insert(
          ReadOnlyApi.refusal(request, spoken, client.orElse(0), reason, rejects, Instant.now()));
      return new Frames.Drop();
    }

    private boolean isNew(long id) {
      return !idsMissed
          && firstId.isPresent()
          && id >= firstId.getAsInt()
          && ids.isUnused(client.orElseThrow(), id);
    }

    private Verdict answer(Message answer) throws DriverException {
      if (!greeted) {
        greeted = true;
        program.waits(client.isPresent());
        dialect = Dialect.spoken(answer.bytes());
        return dialect.isPresent() ? new Pass(answer) : unread(answer);
      }
      if (client.isEmpty() || dialect.isEmpty()) {
        return new Pass(answer);
      }
      int own = client.getAsInt();
      hasAccounts |= answer.kind() == ACCOUNTS;
      hasOrderId |= answer.kind() == NEXT_ORDER_ID;
      if (hasAccounts && hasOrderId) {
        program.admitted();
      }
      if (answer.kind() == ACCOUNTS) {
        return new Pass(answer);
      }
      if (answer.kind() == NEXT_ORDER_ID) {
        return nextOrderId(own, answer);
      }
      if (answer.kind() == OPEN_ORDER) {
        // It is the only answer to a preview.
        unanswered.shown(
            OrderMessages.ownOpenOrder(answer, dialect.get(), own), OpenOrder.Status.UNKNOWN);
      } else {
        statusOrNotice(own, answer, dialect.get());
      }
      return new Pass(answer);
    }

    private void statusOrNotice(int own, Message answer, Dialect spoken) throws DriverException {
      TwsResponse told = OrderMessages.answer(answer, spoken);
      orders.told(own, told);
      if (told instanceof TwsResponse.Notified(Notice notice)) {
        unanswered.notified(notice);
        if (notice.kind() == Notice.Kind.DUPLICATE_CLIENT_ID) {
          program.waits(false);
        }
      } else if (told instanceof TwsResponse.OrderStatus(var _, OpenOrder.Status status)) {
        // The order may be older than the record, or have passed a node of an older version.
        long order = OrderMessages.ownOrder(answer, spoken, own);
        if (OrderIds.isOrderId(order)) {
          ids.seen(own, (int) order);
          unanswered.known(order);
        }
        unanswered.shown(order, status);
      }
    }

    private Verdict nextOrderId(int own, Message answer) throws DriverException {
      long offered = OrderMessages.id(answer);
      if (offered < 0 || offered > OrderIds.LAST) {
        return new Pass(answer);
      }
      unanswered.known(offered - 1);
      return switch (ids.next(own, (int) offered)) {
        case OrderIdKeeper.Later(var when) -> new Pause(when);
        case OrderIdKeeper.Given(int id) -> {
          firstId = OptionalInt.of(firstId.orElse(id));
          yield new Pass(id == offered ? answer : OrderMessages.withId(answer, id));
        }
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
      public Verdict skip(Message start) {
        if (leftovers.areSpent()) {
          return new Frames.Drop();
        }
        Optional<CompletableFuture<Void>> pause =
            start.isHello() ? Optional.empty() : turns.await();
        if (pause.isPresent()) {
          return new Pause(pause.orElseThrow());
        }
        turns.use();
        if (backlog.tradingBytes() == 0) {
          leftovers.passedLastRead();
        }
        return new Pass(start);
      }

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
        if (!mayTrade(message)) {
          return skip(message) instanceof Pause pause ? pause : request(message);
        }
        if (leftovers.areSpent()) {
          backlog.abandonNext();
          return new Frames.Drop();
        }
        if (OrderMessages.orders(message)) {
          program.ordered();
        }
        RequestBacklog.Entry entry = backlog.next();
        Optional<Undelivered> refused = entry.refusal().or(TwsTap.this::refusal);
        // Without a dialect there can be no answer, and the relay resets the connection.
        if (refused.isPresent() && dialect.isPresent()) {
          turns.waitFor(Optional.empty());
          return refuse(message, dialect.get(), refused.get());
        }
        if (!entry.ready().isDone()) {
          return new Pause(entry.ready());
        }
        Optional<OrderTerms> order =
            dialect
                .filter(_ -> message.kind() == PLACE_ORDER && client.isPresent())
                .map(spoken -> OrderMessages.terms(message, spoken));
        Optional<CompletableFuture<Void>> pause = room(order).or(turns::await);
        if (pause.isPresent()) {
          return new Pause(pause.orElseThrow());
        }
        if (OrderMessages.orders(message) && intake.isAboutToShut()) {
          return new Pause(new CompletableFuture<>());
        }
        // A request that cannot be read passes, too.
        Verdict verdict = new Pass(message);
        try {
          verdict = request(message);
          return verdict;
        } finally {
          if (verdict instanceof Pass) {
            turns.use();
            backlog.passNext(order.map(unanswered::placed).orElseGet(() -> cancelled(message)));
          }
        }
      }

      private Optional<CompletableFuture<Void>> room(Optional<OrderTerms> order) {
        Optional<CompletableFuture<Void>> pause =
            order.flatMap(one -> unanswered.admit(one, backlog.hasCancellation()));
        pause.ifPresent(_ -> turns.waitFor(Optional.of(OrderIntake.Delay.NO_ANSWERS)));
        return pause;
      }

      /** Returns whether the request cancels one order, and now awaits its answer. */
      private boolean cancelled(Message request) {
        if (request.kind() != CANCEL_ORDER || dialect.isEmpty()) {
          return false;
        }
        unanswered.cancelled(OrderMessages.subject(request, dialect.orElseThrow()));
        return true;
      }

      @Override
      public Optional<CompletableFuture<Void>> beforeUnread() {
        return backlog.passUnreadable();
      }
    }

    private final class Answers extends Direction {
      @Override
      public OptionalLong wantedKinds() {
        long always = 1L << ACCOUNTS | 1L << NEXT_ORDER_ID | 1L << ORDER_STATUS | 1L << NOTICE;
        return greeted
            ? OptionalLong.of(unanswered.isEmpty() ? always : always | 1L << OPEN_ORDER)
            : OptionalLong.empty();
      }

      @Override
      public boolean wants(Message start) {
        int kind = start.kind();
        return !greeted
            || (kind >= 0 && kind < Long.SIZE && (wantedKinds().orElseThrow() >>> kind & 1) != 0);
      }

      @Override
      Verdict decide(Message message) throws DriverException {
        return answer(message);
      }
    }
  }
}
