package io.understudy.lab.hosts;

import java.util.Locale;

/** The two ways to declare the engine. Shell lines run in its folder. */
enum EngineKind {
  UNITS(
      "ib-gateway",
      "    engine:\n      units: [engine.service, side.service, job.timer]\n      state: [/opt/engine/state]\n",
      "systemctl start engine.service job.timer",
      "printf '[Unit]\\nConditionPathExists=\\n' >/etc/systemd/system/engine.service.d/z.conf; systemctl daemon-reload",
      "rm /etc/systemd/system/engine.service.d/z.conf; systemctl daemon-reload",
      "env $KEPT node /opt/engine/engine.cjs stray"),
  COMPOSE(
      "web-api",
      "    container-network: br-engine\n    engine:\n      compose: /opt/engine/compose.yaml\n      units: [job.timer]\n      state: [/opt/engine/state, engine_side]\n      local: [/opt/engine/lab]\n",
      "docker compose -f compose.yaml up --detach",
      "mkdir -p /etc/cron.d; echo '@reboot root cd /opt/engine && docker compose up -d' >/etc/cron.d/engine",
      "rm /etc/cron.d/engine",
      "docker compose -f compose.yaml run --rm $(printf -- '-e %s ' $KEPT) engine node /opt/engine/engine.cjs stray");

  private static final String COMMON =
      """
            health: http://127.0.0.1:8080/health
            metrics: http://127.0.0.1:8080/metrics
            alert-rules: /opt/engine/alerts.yml
      """;

  final String driver;

  /** For the gateway in the cluster file. */
  final String declaration;

  /** Starts the engine by hand, and without the node's override. */
  final String byHand;

  /** A mistake after which the engine would start at the next boot. */
  final String mistake;

  final String correction;

  /** Runs an instance that Understudy does not know, with the variables in {@code $KEPT}. */
  final String stray;

  EngineKind(
      String driver,
      String declaration,
      String byHand,
      String mistake,
      String correction,
      String stray) {
    this.driver = driver;
    this.declaration = declaration + COMMON;
    this.byHand = byHand;
    this.mistake = mistake;
    this.correction = correction;
    this.stray = stray;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
