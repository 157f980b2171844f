package io.understudy.controller.verb.cluster;

import static java.util.Objects.requireNonNull;

import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.foreign.StateProposal;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Questions;
import io.understudy.settings.ConfigException;
import java.util.List;

/**
 * Writes a proposal for an engine's state into the text of a cluster file.
 *
 * @param asks whether the user can be asked. Otherwise no log is excluded
 */
record StateOffer(Environment environment, boolean asks) {
  /** The text stays as it is if its layout is unusual. */
  String written(String text, String gateway, StateProposal proposal) {
    if (!proposal.logs().isEmpty()) {
      environment
          .notes()
          .text(
              "Large text logs make each order wait for their copy, unless engine.state-except names them: "
                  + String.join(", ", proposal.logs()));
    }
    List<String> keys =
        proposal.keys(
            asks
                && !proposal.logs().isEmpty()
                && new Questions(environment)
                    .agrees("Exclude these logs, if the engine never reads them", "no"));
    String changed = ClusterFileEditor.withEngineKeys(text, gateway, keys).orElse(text);
    try {
      if (keys.isEmpty()
          || !requireNonNull(ClusterFileEditor.check(changed, "").gateways().get(gateway))
              .lacksState()) {
        return changed;
      }
    } catch (ConfigException _) {
      // The user gets the lines instead.
    }
    show(gateway, keys);
    return text;
  }

  void show(String gateway, List<String> keys) {
    environment
        .notes()
        .text(
            "For that, add to the engine of %s in cluster.yaml:\n  %s"
                .formatted(gateway, String.join("\n  ", keys)));
  }
}
