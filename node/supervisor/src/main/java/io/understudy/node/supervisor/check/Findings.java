package io.understudy.node.supervisor.check;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Mount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The lines of one check, without repetitions. The doctor's {@code AgentReport} judges them. */
final class Findings {
  final ProgramRunner runner = new ProgramRunner();
  final Declaration declared;

  /** What the bundle's installation, or the first login, will correct is left out. */
  final boolean preview;

  /** It also lists all that the engine can write to, and what will change. */
  final boolean detailed;

  private final Set<String> lines = new LinkedHashSet<>();
  private final List<Place> places = new ArrayList<>();

  /** What a service can write to. The service "-" has what belongs to each node. */
  record Place(String service, String image, String path) {}

  Findings(Declaration declared, boolean preview, boolean detailed) {
    this.declared = declared;
    this.preview = preview;
    this.detailed = detailed;
  }

  /** The sentences are written for an engine. */
  void add(String finding, String sentence, String remedy) {
    boolean gateway = declared.isGateway();
    lines.add(
        finding
            + "\t"
            + AnswerLines.printable(
                gateway ? sentence.replace("he engine", "he gateway") : sentence)
            + "\t"
            + (gateway ? remedy.replaceAll("engine\\.(compose|units)", "external.$1") : remedy));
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

  void place(String service, String image, String path) {
    if (declared.isGateway()) {
      return;
    }
    Place place = new Place(service, image, path);
    places.add(place);
    if (detailed) {
      add("Place", service + " " + image, path);
    }
    if (mayBeState(place) && !declared.moves(Path.of(path))) {
      String name =
          Mount.volumeAt(Path.of(path)).map(volume -> "the volume " + volume).orElse(path);
      add(
          "EngineLeftBehind",
          service + " may write to " + name + ", which does not move with the engine.",
          "if the engine needs it after a takeover, keep it in a folder or a named volume of engine.state");
    }
  }

  private boolean mayBeState(Place place) {
    return !declared.noState().matcher(place.service + " " + place.image + " " + place.path).find();
  }

  List<String> pathsThatMayBeState() {
    return places.stream().filter(this::mayBeState).map(Place::path).distinct().toList();
  }

  boolean has(String finding) {
    return lines.stream().anyMatch(line -> line.startsWith(finding + "\t"));
  }

  List<String> lines() {
    return List.copyOf(lines);
  }
}
