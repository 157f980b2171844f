package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.AlertCredential;
import io.understudy.bundle.cluster.Alerts;
import io.understudy.bundle.cluster.Alerts.Email;
import io.understudy.bundle.cluster.Alerts.Telegram;

/**
 * The alert routing of a node's Alertmanager. It is the same on every node except for the sender's
 * name, because they share which alerts were sent. It uses only keys that Debian 12's version
 * knows.
 *
 * <p>That version cannot read the bot's token from a file, so {@code with-token.sh} inserts it when
 * the unit starts, and also the user's own receiver. Addresses of webhooks can be secrets too, so
 * only root can read the configuration, and the unit gets it as a credential.
 */
final class AlertmanagerConf {
  static final String FOLDER = "/etc/understudy/alertmanager/";
  static final String CONFIG = FOLDER + "alertmanager.yml";
  static final String TEMPLATE = FOLDER + "understudy.tmpl";
  static final String WITH_TOKEN = FOLDER + "with-token.sh";

  private static final String MAIL_PASSWORD =
      "/run/credentials/%s/%s"
          .formatted(MonitoringUnits.ALERTMANAGER, AlertCredential.SMTP_PASSWORD.credential());

  private AlertmanagerConf() {}

  static ImmutableList<RenderedFile> of(Place place) {
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    files.add(
        RenderedFile.secret(CONFIG, config(place), "root"),
        RenderedFile.open(
            TEMPLATE,
            Resource.text("understudy.tmpl")
                .replace("@NODE@", place.host().id())
                .replace("@PAGE@", place.pageOf(place.host()))));
    if (isFilledIn(place.cluster().alerts())) {
      files.add(new RenderedFile(WITH_TOKEN, Resource.text("with-token.sh"), "0755", "root:root"));
    }
    return files.build();
  }

  /** Whether the configuration gets secrets when the unit starts. */
  static boolean isFilledIn(Alerts alerts) {
    return alerts.telegram().isPresent() || alerts.receiver();
  }

  private static String config(Place place) {
    Alerts alerts = place.cluster().alerts();
    return place.header()
        + """
        templates: [%s]

        route:
          receiver: people
          group_by: [alertname, cluster, gateway]
          group_wait: 10s
          group_interval: 30s
          repeat_interval: 12h
          routes:
            - matchers: [alertname="Inhibitor"]
              receiver: nobody
            - matchers: [severity="none"]
              receiver: heartbeat
              group_wait: 0s
              repeat_interval: 5m
        """
            .formatted(TEMPLATE)
        + (alerts.receiver() ? ownRoute() : "")
        + routes("people", "notes").indent(4)
        + (alerts.receiver() ? "    - receiver: people\n" : "")
        + "\nreceivers:\n  # Critical alerts and warnings.\n  - name: people\n"
        + alerts.telegram().map(AlertmanagerConf::telegram).orElse("")
        + notes(alerts)
        + "  # Informational alerts.\n  - name: notes\n"
        + notes(alerts)
        + "  # The dead-man's switch, and nothing else.\n  - name: heartbeat\n"
        + alerts.heartbeat().map(to -> webhook(to.toString(), false)).orElse("")
        + "  - name: nobody\n"
        + (alerts.receiver() ? "  - name: own\n# @RECEIVER@\n" : "")
        + "\n"
        + Resource.text(Inhibitors.INHIBITIONS);
  }

  /** Warnings other than upkeep match none of these, and go to the route above them. */
  private static String routes(String urgent, String informational) {
    return """
    - matchers: [alertname="LoginAwaitsTap"]
      receiver: %1$s
      group_wait: 0s
      repeat_interval: 30m
    - matchers: [severity="critical"]
      receiver: %1$s
      repeat_interval: 30m
    - matchers: [severity="warning", repeat="weekly"]
      receiver: %1$s
      repeat_interval: 7d
    - matchers: [severity="info", repeat="weekly"]
      receiver: %2$s
      repeat_interval: 7d
    - matchers: [severity="info"]
      receiver: %2$s
      repeat_interval: 4d
    """
        .formatted(urgent, informational);
  }

  /** It matches every alert, so the root no longer gets the warnings: they need a last route. */
  private static String ownRoute() {
    return "    - receiver: own\n      continue: true\n      routes:\n"
        + routes("own", "own").indent(8);
  }

  private static String notes(Alerts alerts) {
    return alerts.email().map(AlertmanagerConf::email).orElse("")
        + alerts.webhook().map(to -> webhook(to.toString(), true)).orElse("");
  }

  private static String telegram(Telegram telegram) {
    return """
        telegram_configs:
          - chat_id: %d
            bot_token: "@TELEGRAM_TOKEN@"
            parse_mode: HTML
            message: '{{ template "understudy.message" . }}'
            send_resolved: true
    """
        .formatted(telegram.chatId());
  }

  private static String email(Email email) {
    return """
        email_configs:
          - to: %s
            from: %s
            smarthost: %s
    """
            .formatted(
                YamlText.quoted(email.to()),
                YamlText.quoted(email.from()),
                YamlText.quoted(email.smartHost()))
        + email
            .username()
            .map(user ->
                """
                        auth_username: %s
                        auth_password_file: %s
                """
                    .formatted(YamlText.quoted(user), MAIL_PASSWORD))
            .orElse("")
        + """
                headers: {Subject: '{{ template "understudy.subject" . }}'}
                html: ''
                text: '{{ template "understudy.message" . }}'
                send_resolved: true
        """;
  }

  private static String webhook(String address, boolean resolved) {
    return """
        webhook_configs:
          - url: %s
            send_resolved: %s
    """
        .formatted(YamlText.quoted(address), resolved);
  }
}
