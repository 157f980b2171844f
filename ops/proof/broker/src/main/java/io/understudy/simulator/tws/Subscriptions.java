package io.understudy.simulator.tws;

import static io.understudy.simulator.tws.ApiClient.field;
import static io.understudy.simulator.tws.ApiClient.number;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What one client has subscribed to. Each subscription is answered whole and with an end mark;
 * after that, only the messages that changed follow.
 *
 * <p>Guarded by the server's lock.
 */
final class Subscriptions {
  /** Current programs count the cancelled ones too. */
  private static final int SUMMARIES_MAX = 2;

  private record Feed(Function<Book, List<List<String>>> view, Set<List<String>> sent) {}

  private final Messages messages;
  private final Consumer<List<List<String>>> client;

  /** By the message id that cancels it, followed by the request id where there is one. */
  private final Map<String, Feed> feeds = new LinkedHashMap<>();

  private int summaries;

  Subscriptions(Messages messages, Consumer<List<List<String>>> client) {
    this.messages = messages;
    this.client = client;
  }

  void positions(Book book) {
    begin("64", book, now -> now.positions().stream().map(messages::position).toList());
    send(messages.end(62));
  }

  void summary(List<String> request, Book book) {
    int id = number(request, 2);
    if (++summaries > SUMMARIES_MAX) {
      send(messages.error(id, 322, Notices.TOO_MANY_SUMMARIES, Instant.now()));
      return;
    }
    List<String> tags = List.of(field(request, 4).split(",", -1));
    begin("63" + id, book, now -> messages.summary(id, now, tags));
    send(messages.end(64, id));
  }

  /** A client has one such subscription; the next one replaces it. */
  void accountUpdates(List<String> request, Book book) {
    feeds.remove("6");
    if (NumberFormats.isOn(field(request, 2)) && !book.accounts().isEmpty()) {
      String account = field(request, 3).isEmpty() ? book.accounts().getFirst() : field(request, 3);
      begin("6", book, now -> messages.accountUpdates(now, account));
      send(List.of("54", "1", account));
    }
  }

  void accountValues(List<String> request, Book book) {
    int id = number(request, 2);
    begin("77" + id, book, now -> messages.accountValues(id, now, field(request, 3)));
    send(messages.end(74, id));
  }

  /** A contract without a price has no ticks, and none come while IBKR is out of reach. */
  void marketData(List<String> request, Book book) {
    int id = number(request, 2);
    Contract wanted = Contract.parse(request, 3);
    if (book.find(wanted).size() != 1) {
      send(messages.error(id, 200, Notices.UNKNOWN_CONTRACT, Instant.now()));
      return;
    }
    begin("2" + id, book, now -> ticks(id, wanted, now));
    // After the contract come the delta-neutral part, the generic ticks and the snapshot switch.
    int neutral = 3 + Contract.FIELDS;
    if (NumberFormats.isOn(
        field(request, neutral + (NumberFormats.isOn(field(request, neutral)) ? 5 : 2)))) {
      feeds.remove("2" + id);
      send(messages.end(57, id));
    }
  }

  private List<List<String>> ticks(int id, Contract wanted, Book book) {
    BigDecimal price =
        book.find(wanted).stream().findFirst().map(Book.Listing::price).orElse(BigDecimal.ZERO);
    return book.connected() && price.signum() > 0
        ? messages.ticks(id, price, book.time())
        : List.of();
  }

  void cancel(List<String> request) {
    feeds.remove(request.getFirst() + field(request, 2));
  }

  /** A summary does not outlast an outage, although notice 1102 says that no data was lost. */
  void update(Book book) {
    feeds.keySet().removeIf(key -> key.startsWith("63") && !book.connected());
    feeds.replaceAll((_, feed) -> sendChanges(feed, book));
  }

  private void begin(String key, Book book, Function<Book, List<List<String>>> view) {
    feeds.put(key, sendChanges(new Feed(view, Set.of()), book));
  }

  private Feed sendChanges(Feed feed, Book book) {
    List<List<String>> all = feed.view().apply(book);
    client.accept(all.stream().filter(message -> !feed.sent().contains(message)).toList());
    return new Feed(feed.view(), Set.copyOf(all));
  }

  private void send(List<String> message) {
    client.accept(List.of(message));
  }
}
