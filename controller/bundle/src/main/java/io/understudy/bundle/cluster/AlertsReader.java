package io.understudy.bundle.cluster;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.Alerts.Email;
import io.understudy.bundle.cluster.Alerts.Limits;
import io.understudy.bundle.cluster.Alerts.MonitoringPorts;
import io.understudy.bundle.cluster.Alerts.Telegram;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.regex.Pattern;

/** Binds the section on alerts: their channels and limits. */
final class AlertsReader {
  private static final Format<Long> CHAT_ID =
      new Format<>("a whole number, negative for a group", 1L, Long::valueOf, id -> id.toString())
          .within("a whole number other than 0, negative for a group", id -> id != 0);

  private static final Format<String> MAIL_ADDRESS =
      Format.text("a mail address like anna@example.org", AlertsReader::isMailAddress);

  /** Alertmanager takes commas for a list, and braces for a template. */
  private static final String ATOM = "[^\\s\\p{Cntrl}\\p{Cf}.@<>()\\[\\]{}\",:;\\\\]+";

  private static final Pattern MAILBOX = Pattern.compile(ATOM + "(?:\\." + ATOM + ")*");

  private static final Format<HostAndPort> SMART_HOST =
      Format.ADDRESS.within("HOST:PORT", address -> HostsReader.isHost(address.getHost()));

  private static final Format<BigDecimal> PERCENT =
      Format.QUANTITY.within(
          "a number above 0 and below 100; the list [] turns the alert off",
          percent -> percent.signum() > 0 && percent.compareTo(BigDecimal.valueOf(100)) < 0);

  private static final int DRAWDOWN_LIMITS_MAX = 4;

  /** Prometheus reads all counts of these days each minute, and has 256 MB. */
  private static final Format<Integer> DAYS = Format.integer(0, 14);

  private AlertsReader() {}

  private static boolean isMailAddress(String text) {
    int at = text.indexOf('@');
    return at > 0
        && MAILBOX.matcher(text.substring(0, at)).matches()
        && HostsReader.isHost(text.substring(at + 1));
  }

  static Alerts read(Section section, PortPlan ports) {
    return new Alerts(
        section.optionalSection("telegram").map(AlertsReader::telegram),
        section.optionalSection("email").map(AlertsReader::email),
        section.optional("webhook", Format.HTTP_URI),
        section.optional("receiver", Format.TRUTH, false),
        section.optional("heartbeat", Format.HTTP_URI),
        ports(section.section("ports"), ports),
        limits(section));
  }

  private static Limits limits(Section section) {
    ImmutableList<BigDecimal> drawdown =
        section.list("drawdown-percent", PERCENT, Limits.DEFAULT.drawdownPercent());
    if (drawdown.size() > DRAWDOWN_LIMITS_MAX
        || !Comparators.isInStrictOrder(drawdown, Comparator.naturalOrder())) {
      section.reject(
          "drawdown-percent",
          "%s (expected: at most %d limits, each above the one before)"
              .formatted(drawdown, DRAWDOWN_LIMITS_MAX));
    }
    return new Limits(
        drawdown, section.optional("no-orders-days", DAYS, Limits.DEFAULT.noOrdersDays()));
  }

  private static MonitoringPorts ports(Section section, PortPlan ports) {
    return new MonitoringPorts(
        port(section, "prometheus", MonitoringPorts.DEFAULT.prometheus(), ports),
        port(section, "alertmanager", MonitoringPorts.DEFAULT.alertmanager(), ports),
        port(section, "gossip", MonitoringPorts.DEFAULT.gossip(), ports));
  }

  private static int port(Section section, String key, int standard, PortPlan ports) {
    int port = section.optional(key, ClusterFileReader.PORT, standard);
    ports.claim(section, key, port);
    return port;
  }

  private static Telegram telegram(Section section) {
    Secrets.refuse(section, "token", "bot-token");
    return new Telegram(section.required("chat-id", CHAT_ID));
  }

  private static Email email(Section section) {
    Secrets.refuse(section, "password");
    return new Email(
        section.required("to", MAIL_ADDRESS),
        section.required("from", MAIL_ADDRESS),
        section.required("smart-host", SMART_HOST).toString(),
        section.optional("username", Format.LINE));
  }
}
