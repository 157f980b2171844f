package io.understudy.controller.verb.cluster;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Questions;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Takeover;
import java.util.List;
import java.util.Optional;

/**
 * The takeover of the gateways whose login needs a person, when a cluster gets its second node.
 * Only {@code manual} is written, because the other choice is the default.
 *
 * @param given the option's value
 * @param asks whether the user can be asked
 */
record TakeoverChoice(Environment environment, Optional<Takeover> given, boolean asks) {
  static final Format<Takeover> WORDS = Format.oneOf(Takeover.class);

  private static final String KEY = "takeover: manual";

  /** Refuses an option that would have no effect, before any question. */
  void check(ClusterFile cluster) {
    List<Gateway> attended =
        cluster.gateways().values().stream().filter(Gateway::attended).toList();
    if (attended.isEmpty() && given.equals(Optional.of(Takeover.MANUAL))) {
      throw Failure.usage(
          "Nothing was written: --takeover is for gateways whose login needs a person, and this cluster has none. For another one, write `%s` into the file."
              .formatted(KEY));
    }
    for (Gateway gateway : attended) {
      Optional<Takeover> chosen = gateway.values().chosen(GatewayKeys.TAKEOVER);
      if (given.isPresent() && chosen.isPresent() && !given.equals(chosen)) {
        throw Failure.usage(
            "Nothing was written, because the file gives %s another takeover. Edit it, or leave --takeover out."
                .formatted(gateway.name()));
      }
    }
  }

  /** The text of that cluster's file, with the choices. */
  String written(ClusterFile cluster, String text) {
    String changed = text;
    for (Gateway gateway : cluster.gateways().values()) {
      if (gateway.attended()
          && gateway.values().chosen(GatewayKeys.TAKEOVER).isEmpty()
          && given.orElseGet(() -> answer(gateway.name())) == Takeover.MANUAL) {
        changed = withManual(changed, gateway.name());
      }
    }
    return changed;
  }

  private Takeover answer(String gateway) {
    if (!asks) {
      return Takeover.AUTOMATIC;
    }
    environment
        .notes()
        .text(
            "Each login of %s needs you, and with manual takeover the leader keeps its login through a dead line or the loss of the other hosts. The price is that no standby replaces a silent leader by itself: you make sure that its host is off, force the takeover, and start the engine."
                .formatted(gateway));
    return new Questions(environment)
        .answer(
            "Takeover of %s: automatic or manual".formatted(gateway),
            "automatic",
            word -> ClusterOptions.parsed("Takeover", word, WORDS));
  }

  private static String withManual(String text, String gateway) {
    return ClusterFileEditor.withGatewayKey(text, gateway, KEY)
        .filter(changed -> isManual(changed, gateway))
        .orElseThrow(() ->
            Failure.usage(
                "Nothing was written, because the file's layout is unusual. Write `%s` for %s into it, and run this command again."
                    .formatted(KEY, gateway)));
  }

  private static boolean isManual(String text, String gateway) {
    try {
      Gateway read = ClusterFileEditor.check(text, "").gateways().get(gateway);
      return read != null && read.manualTakeover();
    } catch (ConfigException _) {
      return false;
    }
  }
}
