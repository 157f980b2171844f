package io.understudy.node.wire;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Sentence;
import io.understudy.v1.Cell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Prohibitions as messages and back. Reading throws {@link IllegalArgumentException} or a similar
 * exception on values that no version writes. Pure; any thread.
 */
public final class ProhibitionMessages {
  /** More than a cell ever reports, and as many as one probe carries. */
  public static final int LISTED_MAX = 64;

  private static final int REQUEST_ID_MAX = 64;

  private ProhibitionMessages() {}

  public static List<io.understudy.v1.Prohibition> messages(List<Prohibition> held) {
    return held.stream().limit(LISTED_MAX).map(ProhibitionMessages::message).toList();
  }

  private static io.understudy.v1.Prohibition message(Prohibition prohibition) {
    var message = io.understudy.v1.Prohibition.newBuilder();
    prohibition.lasts().map(WireTimes::duration).ifPresent(message::setLasts);
    return message
        .setGateway(prohibition.gateway().value())
        .setKind(WireEnum.PROHIBITION.message(prohibition.kind()))
        .setRequestId(prohibition.requestId())
        .setOperator(prohibition.operator())
        .setReason(prohibition.reason())
        .setAt(WireTimes.timestamp(prohibition.at()))
        .build();
  }

  static io.understudy.v1.Compliance message(Compliance compliance) {
    return io.understudy.v1.Compliance.newBuilder()
        .addAllKnown(compliance.known())
        .addAllObeyed(compliance.obeyed())
        .addAllHeld(messages(compliance.held()))
        .setSaved(compliance.saved())
        .setSaveFailure(compliance.saveFailure())
        .build();
  }

  /** Without kinds of a later version: this node cannot obey them, and never confirms them. */
  public static ImmutableList<Prohibition> prohibitions(
      List<io.understudy.v1.Prohibition> messages) {
    return messages.stream()
        .limit(LISTED_MAX)
        .flatMap(message -> kind(message).map(kind -> prohibition(message, kind)).stream())
        .collect(toImmutableList());
  }

  private static Optional<Prohibition.Kind> kind(io.understudy.v1.Prohibition message) {
    return WireEnum.PROHIBITION.read(message.getKind());
  }

  private static Prohibition prohibition(
      io.understudy.v1.Prohibition message, Prohibition.Kind kind) {
    return new Prohibition(
        new GatewayId(message.getGateway()),
        kind,
        requestId(message.getRequestId()),
        Sentence.cut(message.getOperator()),
        Sentence.cut(message.getReason()),
        WireTimes.instant(message.getAt()),
        lasts(message.getLasts()));
  }

  /** Empty if it is absent or out of range, so that the prohibition stays. */
  public static Optional<Duration> lasts(com.google.protobuf.Duration message) {
    return Optional.of(Duration.ofSeconds(message.getSeconds()))
        .filter(time -> time.isPositive() && time.compareTo(Prohibition.LASTS_MAX) <= 0);
  }

  /** Empty for the cell of a version that does not report it. */
  public static Optional<Compliance> compliance(Cell cell) {
    if (!cell.hasCompliance()) {
      return Optional.empty();
    }
    io.understudy.v1.Compliance message = cell.getCompliance();
    return Optional.of(
        new Compliance(
            requestIds(message.getKnownList()),
            requestIds(message.getObeyedList()),
            prohibitions(message.getHeldList()),
            message.getSaved(),
            Sentence.cut(message.getSaveFailure())));
  }

  private static ImmutableList<String> requestIds(List<String> ids) {
    return ids.stream()
        .limit(LISTED_MAX)
        .map(ProhibitionMessages::requestId)
        .collect(toImmutableList());
  }

  private static String requestId(String id) {
    if (id.isEmpty() || id.length() > REQUEST_ID_MAX) {
      throw new IllegalArgumentException(
          "request id: %d characters (expected: 1 to %d)".formatted(id.length(), REQUEST_ID_MAX));
    }
    return id;
  }
}
