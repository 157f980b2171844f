package io.understudy.node.driver.zookeeper;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.BooksVersion;
import io.understudy.node.core.positions.ClosedNames;
import io.understudy.node.core.positions.InterimExplanations;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.Stop;
import io.understudy.node.spi.BooksStore.Copy;
import io.understudy.node.spi.PositionSource.Expected;
import io.understudy.node.wire.ShownMessages;
import io.understudy.node.wire.StoredRecords;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.StoredAcceptance;
import io.understudy.v1.StoredBooks;
import io.understudy.v1.StoredRow;
import io.understudy.v1.StoredRows;
import io.understudy.v1.StoredStop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The carried copy of the expected positions, as it is stored. */
final class BooksMessages {
  private static final int PACKED_MAX = 64 << 10;
  private static final int UNPACKED_MAX = 1 << 20;
  private static final Pattern MULTIPLIER = Pattern.compile(" x([-.0-9]+)\\)$");

  private BooksMessages() {}

  /** Without the rows if they do not fit. */
  static StoredBooks message(Copy copy) {
    StoredBooks.Builder message =
        StoredBooks.newBuilder()
            .setNode(copy.from().value())
            .setSentAt(WireTimes.timestamp(copy.sentAt()))
            .setDigest(copy.version().digest())
            .setWrittenAt(WireTimes.timestamp(copy.version().writtenAt()))
            .setAsOf(WireTimes.timestamp(copy.version().asOf()));
    message.putAllLastDays(copy.learned().lastDays());
    message.putAllClosedConids(copy.learned().closed().conids());
    for (Allowance one : copy.learned().allowances()) {
      if (one.stop().isPresent()) {
        message.addStops(stored(one.stop().get()));
      } else if (one.accepted()) {
        message.addAccepted(stored(one));
      } else {
        message.addExplained(stored(one));
      }
    }
    InterimExplanations interim = copy.learned().interim();
    message.setInterimBooks(interim.books());
    interim.all().forEach(one -> message.addInterim(stored(one)));
    copy.books()
        .map(BooksMessages::rows)
        .filter(rows -> rows.getSerializedSize() <= UNPACKED_MAX)
        .map(BooksMessages::packed)
        .filter(packed -> packed.size() <= PACKED_MAX)
        .ifPresent(message::setRows);
    return message.build();
  }

  /** Empty if the record is damaged, or of a later format. */
  static Optional<Copy> copy(byte[] bytes) {
    try {
      StoredBooks message = StoredBooks.parseFrom(bytes);
      if (message.getFormat() != 0) {
        return Optional.empty();
      }
      return Optional.of(
          new Copy(
              new NodeId(message.getNode()),
              instant(message.getSentAt()),
              new BooksVersion(
                  message.getDigest(), instant(message.getWrittenAt()), instant(message.getAsOf())),
              message.hasRows() ? Optional.of(books(message.getRows())) : Optional.empty(),
              learned(message)));
    } catch (IOException | IllegalArgumentException | DateTimeException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  private static Learned learned(StoredBooks message) {
    return new Learned(
        Streams.concat(
                message.getAcceptedList().stream().map(one -> allowance(one, true)),
                message.getExplainedList().stream().map(one -> allowance(one, false)),
                message.getStopsList().stream().map(one -> Allowance.stopped(stop(one))))
            .collect(toImmutableList()),
        ImmutableMap.copyOf(message.getLastDaysMap()),
        new ClosedNames(ImmutableMap.copyOf(message.getClosedConidsMap())),
        InterimExplanations.of(
            message.getInterimBooks(),
            message.getInterimList().stream()
                .map(one -> allowance(one, false))
                .collect(toImmutableList())));
  }

  private static Allowance allowance(StoredAcceptance one, boolean accepted) {
    return new Allowance(
        one.getAccount(),
        one.getInstrument(),
        new BigDecimal(one.getExpected()),
        new BigDecimal(one.getDifference()),
        accepted,
        one.hasUntil() ? Optional.of(instant(one.getUntil())) : Optional.empty(),
        one.getClaimed(),
        Optional.empty(),
        Optional.empty(),
        one.getListedAtEnd(),
        Optional.empty());
  }

  private static StoredAcceptance stored(Allowance one) {
    StoredAcceptance.Builder stored =
        StoredAcceptance.newBuilder()
            .setAccount(one.account())
            .setInstrument(one.instrument())
            .setExpected(one.expected().toPlainString())
            .setDifference(one.difference().toPlainString())
            .setClaimed(one.claimed())
            .setListedAtEnd(one.listedAtEnd());
    one.until().map(WireTimes::timestamp).ifPresent(stored::setUntil);
    return stored.build();
  }

  private static StoredStop stored(Stop stop) {
    Moments moments = stop.moments();
    return StoredStop.newBuilder()
        .setFound(ShownMessages.discrepancy(stop.found()))
        .setBooksAsOf(WireTimes.timestamp(moments.booksAsOf()))
        .setLastExecution(moments.lastExecution().orElse(""))
        .setHeldAt(WireTimes.timestamp(moments.heldAt()))
        .setHeldUntil(WireTimes.timestamp(moments.heldUntil()))
        .setUnconfirmed(stop.unconfirmed())
        .setOverdue(stop.overdue())
        .build();
  }

  private static Stop stop(StoredStop one) {
    return new Stop(
        StoredRecords.discrepancy(one.getFound()),
        new Moments(
            instant(one.getBooksAsOf()),
            Optional.of(one.getLastExecution()).filter(id -> !id.isEmpty()),
            instant(one.getHeldAt()),
            instant(one.getHeldUntil())),
        one.getUnconfirmed(),
        one.getOverdue());
  }

  private static Instant instant(Timestamp timestamp) {
    Instant time = WireTimes.instant(timestamp);
    if (time.isBefore(Instant.EPOCH) || time.equals(Instant.MAX)) {
      throw new DateTimeException("no time of writing");
    }
    return time;
  }

  private static StoredRows rows(Expected books) {
    StoredRows.Builder rows = StoredRows.newBuilder();
    books.openOrders().ifPresent(rows::setOpenOrders);
    books.lastExecution().ifPresent(rows::setLastExecution);
    for (Position position : books.positions()) {
      Matcher sized = MULTIPLIER.matcher(position.instrument());
      rows.addRows(
          StoredRow.newBuilder()
              .setAccount(position.account())
              .setMultiplier(sized.find() ? sized.group(1) : "")
              .setInstrument(sized.replaceFirst(")"))
              .setLastDay(position.description().expiry())
              .setInstrumentClass(position.instrumentClass())
              .setQuantity(position.quantity().toPlainString()));
    }
    return rows.build();
  }

  private static String instrument(StoredRow row) {
    String name = row.getInstrument();
    return row.getMultiplier().isEmpty() || !InstrumentName.isName(name)
        ? name
        : name.substring(0, name.length() - 1) + " x" + row.getMultiplier() + ")";
  }

  private static ByteString packed(StoredRows rows) {
    ByteString.Output bytes = ByteString.newOutput();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      rows.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing into memory", e);
    }
    return bytes.toByteString();
  }

  private static Expected books(ByteString packed) throws IOException {
    StoredRows rows;
    try (InputStream in = new GZIPInputStream(packed.newInput())) {
      rows = StoredRows.parseFrom(in.readNBytes(UNPACKED_MAX));
      if (in.read() >= 0) {
        throw new IOException("too large");
      }
    }
    return new Expected(
        rows.getRowsList().stream()
            .map(row ->
                new Position(
                    row.getAccount(),
                    instrument(row),
                    row.getInstrumentClass(),
                    new BigDecimal(row.getQuantity()),
                    Instrument.endingOn(row.getLastDay())))
            .collect(toImmutableList()),
        rows.hasOpenOrders() ? OptionalInt.of(rows.getOpenOrders()) : OptionalInt.empty(),
        Optional.empty(),
        Optional.of(rows.getLastExecution()).filter(id -> !id.isEmpty()));
  }
}
