package io.understudy.controller.apply;

import static java.util.stream.Collectors.toSet;

import com.google.common.collect.ImmutableListMultimap;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.TradingEngine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A compose project of the owner's.
 *
 * @param agent that of the engine, which also sees a gateway in its project; or that of a gateway
 * @param reporter the agent that reports its digests: the engine's, if there is one
 */
record Project(String gateway, String agent, String reporter, String compose) {
  /** By the tags of a description: those with which a plan asks for such a part. */
  private static final ImmutableListMultimap<String, String> REQUESTS =
      ImmutableListMultimap.<String, String>builder()
          .putAll("file", "Add", "Replace", "Mode")
          .put("folder", "Folder")
          .putAll("spare", "Spare", "Newer")
          .put("settings", "Settings")
          .put("image", "Image")
          .build();

  /** The lines of a plan for which nothing is sent. */
  private static final String NO_REQUEST =
      "(?s)(Scope|New|Runs|Serial|Record|Remove|Pull|Tag|Differs|Keeps|Conflict|Skips|Foreign|Lacks"
          + "|Outside|State|Rights|Protect|Exposed|Open)\t.*";

  static List<Project> of(ClusterFile cluster) {
    return cluster.gateways().values().stream().flatMap(Project::of).toList();
  }

  private static Stream<Project> of(Gateway gateway) {
    String name = gateway.name();
    Optional<String> engine = gateway.engine().flatMap(TradingEngine::compose);
    boolean hasEngine = gateway.engine().isPresent();
    Optional<Project> separate =
        gateway
            .own()
            .filter(own -> !own.compose().equals(engine))
            .flatMap(own ->
                own.compose()
                    .map(file ->
                        new Project(name, own.agent(), hasEngine ? name : own.agent(), file)));
    return Stream.concat(
        engine.map(file -> new Project(name, name, name, file)).stream(), separate.stream());
  }

  String folder() {
    return compose.substring(0, compose.lastIndexOf('/'));
  }

  Version on(SyncHost host) {
    return new Version(this, host, host.ask(agent, "describe", _ -> {}));
  }

  /**
   * How the nodes record a version.
   *
   * @param serial the highest one in the cluster
   * @param isDeployed a deployment follows, which may fail
   */
  record Recording(long serial, boolean isDeployed) {
    List<String> lines() {
      return isDeployed ? List.of("serial\t" + serial, "trial\tyes") : List.of("serial\t" + serial);
    }
  }

  /** The project as one node has it. */
  record Version(Project project, SyncHost host, SyncHost.Answer description) {
    String name() {
      return description.value("version");
    }

    /** What the engine publishes, each as "PORT (SERVICE)". */
    List<String> ports() {
      return description.tagged("port").stream().distinct().toList();
    }

    /** Root sends whatever the plan names, so the other node may ask only for what is offered. */
    ProjectCopy copyTo(SyncHost other, Choices choices) {
      Set<String> offers = offers();
      SyncHost.Answer plan =
          other.ask(project.agent, "plan", description.and(choices.lines()).asInput());
      return new ProjectCopy(
          this,
          other,
          choices,
          plan.only(line -> offers.contains(line) || line.matches(NO_REQUEST)));
    }

    /** The node that offers it records it first, so that it knows each version that another has. */
    void recordOn(SyncHost node, Recording recording) {
      var _ = node.ask(project.agent, "record", description.and(recording.lines()).asInput());
    }

    private Set<String> offers() {
      return description
          .lines()
          .map(line -> line.split("\t", 3))
          .filter(fields -> fields.length > 1)
          .flatMap(fields -> REQUESTS.get(fields[0]).stream().map(tag -> tag + "\t" + fields[1]))
          .collect(toSet());
    }
  }
}
