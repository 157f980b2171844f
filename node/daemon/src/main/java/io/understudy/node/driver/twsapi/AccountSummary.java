package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.DriverException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The account summary of one connection. It is subscribed to once, and the gateway then sends what
 * has changed every three minutes. Current gateways do not free a cancelled subscription, and
 * refuse the third of a connection (error 322). It is subscribed to again after an outage, since it
 * may have ended even if the gateway says that no data was lost.
 */
final class AccountSummary {
  private static final int VALUES_MAX = 50_000;

  private record Key(String account, String tag, String currency) {}

  private final Map<Key, AccountValue> values = new LinkedHashMap<>();
  private long request = Notice.NO_REQUEST;
  private ImmutableList<String> tags = ImmutableList.of();
  private boolean current;

  /** The newest values; empty if these tags must be subscribed to first. */
  synchronized Optional<ImmutableList<AccountValue>> kept(ImmutableList<String> wanted) {
    return current && tags.equals(wanted)
        ? Optional.of(ImmutableList.copyOf(values.values()))
        : Optional.empty();
  }

  /**
   * Forgets the values before a new subscription.
   *
   * @return the request that cancels the former subscription, if there was one
   */
  synchronized Optional<byte[]> begin(long newRequest, ImmutableList<String> newTags) {
    long former = request;
    request = newRequest;
    tags = newTags;
    current = false;
    values.clear();
    return former == Notice.NO_REQUEST
        ? Optional.empty()
        : Optional.of(TwsRequest.cancelAccountSummary(former));
  }

  /** The connection's reader calls this with every message. */
  synchronized void take(TwsResponse answer) throws DriverException {
    if (answer instanceof TwsResponse.Summed(long of, AccountValue value) && of == request) {
      var _ = values.put(new Key(value.account(), value.tag(), value.currency()), value);
      if (values.size() > VALUES_MAX) {
        throw DriverException.transientError(
            "IB Gateway's API sent more than " + VALUES_MAX + " values: restart the gateway");
      }
    } else if (answer instanceof TwsResponse.SummaryEnd(long of) && of == request) {
      current = true;
    } else if (answer instanceof TwsResponse.Notified(Notice notice)
        && (notice.kind() == Notice.Kind.CONNECTION_RESTORED
            || (notice.request() == request && request != Notice.NO_REQUEST))) {
      current = false;
    }
  }
}
