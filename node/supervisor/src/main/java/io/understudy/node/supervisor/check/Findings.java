package io.understudy.node.supervisor.check;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The lines of one check, without repetitions. The doctor's {@code AgentReport} judges them. */
final class Findings {
  final ProgramRunner runner = new ProgramRunner();
  final Declaration declared;

  /** What the bundle's installation, or the first login, will correct is left out. */
  final boolean preview;

  /** It also lists the places for a proposal, and what will change. */
  final boolean detailed;

  private final Set<String> lines = new LinkedHashSet<>();

  Findings(Declaration declared, boolean preview, boolean detailed) {
    this.declared = declared;
    this.preview = preview;
    this.detailed = detailed;
  }

  /** The sentences are written for an engine. */
  void add(String finding, String sentence, String remedy) {
    boolean gateway = declared.isGateway();
    // A gateway has only one of these two keys.
    String key = declared.compose().isPresent() ? "compose" : "units";
    lines.add(
        finding
            + "\t"
            + AnswerLines.printable(
                gateway ? sentence.replace("he engine", "he gateway") : sentence)
            + "\t"
            + (gateway ? remedy.replace("engine." + key, "external." + key) : remedy));
  }

  void missing(String sentence, String remedy) {
    add("EngineMissing", sentence, remedy);
  }

  /** A line for the preview and for the plan of {@code apply}. */
  void change(String sentence) {
    add("Changes", sentence, "-");
  }

  /** Facts about the gateway's tool, in place of a sentence. */
  void tool(Map<String, String> facts) {
    lines.add(
        facts.entrySet().stream()
            .map(fact -> AnswerLines.printable(fact.getKey() + "=" + fact.getValue()))
            .collect(joining("\t", "Tool\t", "")));
  }

  /** Names those without an answer. */
  void places(List<Place> places) {
    if (declared.isGateway()) {
      return;
    }
    Predicate<Place> isInherited = InheritedPlaces.of(declared);
    for (Place place : places) {
      if (place.isGateways()) {
        ofNode(place.path());
      } else if (place.lacksAnswer(declared)) {
        unanswered(place, isInherited.test(place));
      }
    }
  }

  private void unanswered(Place place, boolean inherited) {
    if (detailed) {
      add(
          "Place",
          place.service() + " " + place.image(),
          String.join("\t", place.path(), inherited ? "inherited" : "new", place.target()));
    }
    add(
        "EngineLeftBehind",
        place.service()
            + " may write to "
            + place.name()
            + ", which does not move with the engine.",
        "run understudy cluster apply, which proposes it for engine.state, engine.local or engine.code");
  }

  /** What the gateway or Compose uses, so that each node needs it of its own. */
  void ofNode(String path) {
    if (detailed && !declared.isGateway()) {
      add("Place", "- -", path);
    }
  }

  List<String> lines() {
    return List.copyOf(lines);
  }
}
