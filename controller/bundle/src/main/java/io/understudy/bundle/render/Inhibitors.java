package io.understudy.bundle.render;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.regex.Pattern;

/**
 * In Alertmanager, a silenced alert still inhibits others. So no alert of ours inhibits another
 * name itself: the alert {@code Inhibitor} does that for it, and ends while it is silenced. That
 * one is sent to no channel.
 */
final class Inhibitors {
  static final String INHIBITIONS = "inhibitions.yml";

  private static final Pattern SOURCES = Pattern.compile("\\[inhibitor=~?\"([\\w|]+)\"");

  private Inhibitors() {}

  /** Each rule follows that of its alert, so that both fire in the same evaluation. */
  static String addTo(String rules) {
    StringBuilder text = new StringBuilder(rules);
    for (String alert : sources()) {
      String lastLine = "runbook_url: runbooks/alerts/" + alert + ".md\n";
      int at = text.lastIndexOf(lastLine);
      checkState(at >= 0, "understudy.rules.yml has no %s", alert);
      text.insert(at + lastLine.length(), rule(alert));
    }
    return text.toString();
  }

  /** The scrape renames the metric's label {@code node} to {@code peer}. */
  private static String rule(String alert) {
    return """
          - alert: Inhibitor
            expr: >-
              max without (alertstate) (ALERTS{alertname="%1$s", alertstate="firing"})
              unless on (cluster, alertname, severity, gateway, node)
              label_replace(understudy_alert_silenced, "node", "$1", "peer", "(.*)")
            labels: {severity: none, inhibitor: %1$s, inhibitor_severity: '{{ $labels.severity }}'}
    """
        .formatted(alert);
  }

  private static List<String> sources() {
    return SOURCES
        .matcher(Resource.text(INHIBITIONS))
        .results()
        .flatMap(found -> Splitter.on('|').splitToStream(found.group(1)))
        .distinct()
        .toList();
  }
}
