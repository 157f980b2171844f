package io.understudy.node.wire;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.protobuf.InvalidProtocolBufferException;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.interruptions.RecordBound;
import io.understudy.node.core.model.GatewayId;
import io.understudy.v1.InterruptionReport;
import io.understudy.v1.InterruptionTotal;
import io.understudy.v1.StoredInterruptions;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The record of interruptions, as it is stored and as operators get it. */
public final class InterruptionMessages {
  /** What this node writes back must stay below ZooKeeper's limit, or the server disconnects it. */
  private static final int BYTES_MAX = 256 * 1024;

  private InterruptionMessages() {}

  public static byte[] encode(InterruptionRecord record) {
    return StoredInterruptions.newBuilder()
        .setFrom(WireTimes.timestamp(record.from()))
        .setTo(WireTimes.timestamp(record.to()))
        .addAllInterruptions(messages(record))
        .build()
        .toByteArray();
  }

  public static InterruptionRecord decode(byte[] bytes) throws MalformedMessageException {
    try {
      StoredInterruptions stored = StoredInterruptions.parseFrom(bytes);
      Instant from = WireTimes.instant(stored.getFrom());
      Instant to = WireTimes.instant(stored.getTo());
      checkArgument(
          bytes.length <= BYTES_MAX
              && stored.getInterruptionsCount() <= RecordBound.ENTRIES_MAX
              && !from.isAfter(to),
          "its size or its period is impossible");
      return new InterruptionRecord(
          from,
          to,
          stored.getInterruptionsList().stream()
              .map(InterruptionMessages::interruption)
              .collect(toImmutableList()));
    } catch (InvalidProtocolBufferException | DateTimeException | ArithmeticException e) {
      throw new MalformedMessageException("not a record of interruptions", e);
    }
  }

  public static InterruptionReport report(GatewayId gateway, InterruptionRecord record) {
    InterruptionReport.Builder report =
        InterruptionReport.newBuilder()
            .setGateway(gateway.value())
            .addAllInterruptions(messages(record));
    for (Cause.Kind kind : Cause.Kind.values()) {
      report.addTotals(total(kind, record));
    }
    if (!record.isEmpty()) {
      long length = Math.max(1, Duration.between(record.from(), record.to()).toMillis());
      report
          .setFrom(WireTimes.timestamp(record.from()))
          .setTo(WireTimes.timestamp(record.to()))
          .setWithOrders(WireTimes.duration(record.withOrders()))
          .setShareWithOrders((double) record.withOrders().toMillis() / length);
    }
    long outsideResets = record.outsideResets().toMillis();
    if (outsideResets > 0) {
      report.setShareOutsideResets((double) record.withOrders().toMillis() / outsideResets);
    }
    return report.build();
  }

  private static InterruptionTotal total(Cause.Kind kind, InterruptionRecord record) {
    List<Interruption> all =
        record.interruptions().stream().filter(each -> each.kind() == kind).toList();
    Duration lost = all.stream().map(Interruption::lost).reduce(Duration.ZERO, Duration::plus);
    return InterruptionTotal.newBuilder()
        .setKind(kind.word())
        .setCount(all.stream().mapToInt(Interruption::count).sum())
        .setLost(WireTimes.duration(lost))
        .setLogins(all.stream().mapToInt(Interruption::logins).sum())
        .build();
  }

  private static List<io.understudy.v1.Interruption> messages(InterruptionRecord record) {
    return record.interruptions().stream()
        .map(each ->
            io.understudy.v1.Interruption.newBuilder()
                .setFrom(WireTimes.timestamp(each.from()))
                .setTo(WireTimes.timestamp(each.to()))
                .setKind(each.kind().word())
                .setCause(each.code())
                .setSentence(each.sentence())
                .setLogins(each.logins())
                .setCount(each.count())
                .setLost(WireTimes.duration(each.lost()))
                .setRoutine(each.routine())
                .build())
        .toList();
  }

  private static Interruption interruption(io.understudy.v1.Interruption message) {
    return new Interruption(
        WireTimes.instant(message.getFrom()),
        WireTimes.instant(message.getTo()),
        Enums.getIfPresent(Cause.Kind.class, Ascii.toUpperCase(message.getKind()))
            .or(Cause.Kind.UNKNOWN),
        message.getCause(),
        message.getSentence(),
        message.getLogins(),
        message.getCount(),
        WireTimes.duration(message.getLost()),
        false);
  }
}
