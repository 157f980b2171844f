package io.understudy.settings.gateway;

import static io.understudy.settings.gateway.GatewayKeys.CODE_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.DRILL_RTO;
import static io.understudy.settings.gateway.GatewayKeys.DRILL_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.FENCE_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.KILL_GRACE;
import static io.understudy.settings.gateway.GatewayKeys.LOGIN_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.LOGOUT_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.PORTAL_PAGE_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.PORTAL_PRE_SUBMIT_DELAY;
import static io.understudy.settings.gateway.GatewayKeys.PUSH_TIMEOUT;
import static io.understudy.settings.gateway.GatewayKeys.SECOND_FACTOR;

import com.google.common.collect.Comparators;
import io.understudy.settings.Format;
import java.time.Duration;

/** The rules between a gateway's keys. They are the same in both files. */
final class GatewayRules {
  /** What closing a relay may take of the self-fence lead. */
  private static final Duration RELAY_SHUT_MAX = Duration.ofMillis(100);

  private GatewayRules() {}

  static void check(GatewaySection gateway, GatewayFile file) {
    checkFencing(gateway, file.dialect());
    checkLogin(gateway);
    checkPasskey(gateway);
    Duration timeout = gateway.values().get(DRILL_TIMEOUT);
    if (gateway.sound(DRILL_TIMEOUT)) {
      atMost(gateway, DRILL_RTO, timeout, "no longer than timeout");
    }
  }

  /** The longest time to end the gateway, so that it has ended before the lease does. */
  static Duration fenceMax(GatewayValues values) {
    return values.selfFenceLead().minus(RELAY_SHUT_MAX);
  }

  static Duration killGraceMax(GatewayValues values) {
    return Comparators.min(values.get(FENCE_TIMEOUT), values.get(LOGOUT_TIMEOUT)).dividedBy(2);
  }

  /** How long a login may have to wait for its second factor. */
  static Duration secondFactorWait(GatewayValues values) {
    return switch (values.find(SECOND_FACTOR).orElse(SecondFactor.NONE)) {
      case TOTP -> Duration.ofSeconds(30);
      case PUSH, PASSKEY -> values.get(PUSH_TIMEOUT);
      case OPERATOR -> values.get(CODE_TIMEOUT);
      case NONE -> Duration.ZERO;
    };
  }

  private static void checkFencing(GatewaySection gateway, Dialect dialect) {
    GatewayValues values = gateway.values();
    atMost(
        gateway,
        FENCE_TIMEOUT,
        fenceMax(values),
        "at most %s less %s to shut the relay"
            .formatted(
                dialect == Dialect.CLUSTER
                    ? "a quarter of the cluster's session timeout"
                    : "lease.self-fence-lead",
                Format.printDuration(RELAY_SHUT_MAX)));
    if (gateway.sound(FENCE_TIMEOUT, LOGOUT_TIMEOUT)) {
      atMost(
          gateway,
          KILL_GRACE,
          killGraceMax(values),
          "at most half of fence-timeout and of logout-timeout");
    }
  }

  private static void checkLogin(GatewaySection gateway) {
    GatewayValues values = gateway.values();
    if (!gateway.sound(LOGIN_TIMEOUT, PORTAL_PAGE_TIMEOUT, PORTAL_PRE_SUBMIT_DELAY)) {
      return;
    }
    Duration wait = secondFactorWait(values);
    if (values.chosen(PUSH_TIMEOUT).isEmpty() && values.secondFactor() != SecondFactor.OPERATOR) {
      // A limit in the file may shorten a wait that is only a default, down to two minutes.
      wait = Comparators.min(wait, Duration.ofMinutes(2));
    }
    Duration needed =
        values.get(PORTAL_PAGE_TIMEOUT).plus(values.get(PORTAL_PRE_SUBMIT_DELAY)).plus(wait);
    if (values.get(LOGIN_TIMEOUT).compareTo(needed) < 0) {
      reject(
          gateway,
          LOGIN_TIMEOUT,
          "at least client-portal.page-timeout + pre-submit-delay + the wait for the second factor",
          needed);
    }
  }

  private static void checkPasskey(GatewaySection gateway) {
    GatewayValues values = gateway.values();
    if (gateway.sound(GatewayKeys.DRIVER, SECOND_FACTOR)
        && values.get(SECOND_FACTOR) == SecondFactor.PASSKEY
        && values.get(GatewayKeys.DRIVER) != Driver.IB_GATEWAY) {
      gateway.reject(
          SECOND_FACTOR,
          "passkey needs the driver ib-gateway (use that, or web-api, which has no second factor)");
    }
  }

  private static void atMost(
      GatewaySection gateway, Key<Duration> key, Duration limit, String expected) {
    if (gateway.sound(key) && gateway.values().get(key).compareTo(limit) > 0) {
      reject(gateway, key, expected, limit);
    }
  }

  private static void reject(
      GatewaySection gateway, Key<Duration> key, String expected, Duration limit) {
    gateway.reject(
        key,
        "%s (expected: %s, %s)"
            .formatted(
                Format.printDuration(gateway.values().get(key)),
                expected,
                Format.printDuration(limit)));
  }
}
