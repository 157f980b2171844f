package io.understudy.controller.verb.cluster;

import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.apply.UnansweredPlaces;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Questions;
import io.understudy.settings.ConfigException;
import java.util.List;
import java.util.Optional;

/**
 * Writes the proposed answers for an engine's places into the text of a cluster file.
 *
 * @param asks whether the user can be asked. Otherwise no log is excluded
 */
record PlaceOffer(Environment environment, boolean asks) {
  /** Shows the proposal. The text stays as it is unless the user agrees, or has done so before. */
  String offered(String text, String gateway, PlaceProposal proposal, boolean agreed) {
    if (proposal.keys(false).isEmpty() && proposal.isComplete()) {
      return text;
    }
    showOnce(UnansweredPlaces.described(proposal));
    if (proposal.keys(false).isEmpty()) {
      return text;
    }
    if (agreed
        || (asks && new Questions(environment).agrees("Write that into cluster.yaml", "yes"))) {
      return written(text, gateway, proposal);
    }
    show(gateway, proposal.keys(false));
    return text;
  }

  /**
   * For {@code apply}, which a new place stops. Without {@code engine.state} nothing moves, which
   * the cluster reports itself.
   */
  String required(String text, Gateway gateway, PlaceProposal proposal) {
    boolean stops = proposal.hasNewPlaces() && !gateway.lacksState();
    boolean canSettle = asks && proposal.isComplete();
    String answered = stops && !canSettle ? text : offered(text, gateway.name(), proposal, false);
    if (stops && answered.equals(text)) {
      throw UnansweredPlaces.refusal(gateway.name(), proposal, environment.noted());
    }
    return answered;
  }

  /** The text stays as it is if it would not be valid. */
  String written(String text, String gateway, PlaceProposal proposal) {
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
    Optional<String> changed =
        ClusterFileEditor.withEngineKeys(text, gateway, keys).filter(PlaceOffer::isValid);
    if (changed.isEmpty()) {
      show(gateway, keys);
    }
    return changed.orElse(text);
  }

  private static boolean isValid(String text) {
    try {
      var _ = ClusterFileEditor.check(text, "");
      return true;
    } catch (ConfigException _) {
      return false;
    }
  }

  private void show(String gateway, List<String> keys) {
    showOnce(PlaceProposal.instruction(gateway, keys));
  }

  private void showOnce(String lines) {
    if (environment.noted().add(lines)) {
      environment.notes().text(lines);
    }
  }
}
