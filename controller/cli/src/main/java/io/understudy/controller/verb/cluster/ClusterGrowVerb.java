package io.understudy.controller.verb.cluster;

import static io.understudy.controller.verb.cluster.ClusterOptions.parsed;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterDraft.PublicHost;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterGrowth;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.foreign.HostTools;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.ConfigException;
import io.understudy.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Adds hosts to a cluster of one machine, or an operator's device to any cluster. */
@Command(
    name = "grow",
    description = {
      "Add a standby and a witness to a cluster of one machine, or a laptop to any.",
      "It writes them into the cluster file. Keys, records and the login stay."
    })
final class ClusterGrowVerb implements Callable<Integer> {
  private final Understudy root;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      defaultValue = ClusterOptions.FILE_DEFAULT,
      description = "The cluster file (default: ./" + ClusterOptions.FILE_DEFAULT + ").")
  private Path file = Path.of(ClusterOptions.FILE_DEFAULT);

  @Option(
      names = "--standby",
      paramLabel = "HOST=ADDRESS",
      description = "Another node, which can take over; may be repeated.")
  private List<String> standbys = new ArrayList<>();

  @Option(
      names = "--witness",
      paramLabel = "HOST=ADDRESS",
      description = "A host that only votes; may be repeated.")
  private List<String> witnesses = new ArrayList<>();

  @Option(
      names = "--device",
      paramLabel = "[OPERATOR.]NAME",
      description = "An operator's laptop or phone (default operator: the only one).")
  private Optional<String> device = Optional.empty();

  @Option(
      names = "--address",
      paramLabel = "PUBLIC",
      description = "Where devices reach the primary, if the file does not say it yet.")
  private Optional<String> address = Optional.empty();

  @Option(
      names = "--takeover",
      paramLabel = "KIND",
      description =
          "automatic or manual, for gateways whose login needs a person (default: ask, else automatic).")
  private Optional<String> takeover = Optional.empty();

  @Option(
      names = {"-y", "--yes"},
      description = "Accept the proposal for the engine's state, and ask nothing.")
  private boolean yes;

  ClusterGrowVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    boolean forDevices = device.isPresent() || address.isPresent();
    if (forDevices ? !(standbys.isEmpty() && witnesses.isEmpty()) : standbys.isEmpty()) {
      throw Failure.usage("Name either --standby and --witness, or --device and --address.");
    }
    if (forDevices && takeover.isPresent()) {
      throw Failure.usage(
          "--takeover goes with --standby. Later, set the key in the cluster file.");
    }
    ClusterFile cluster = ClusterOptions.read(file);
    return forDevices ? addDevice(cluster) : addHosts(cluster);
  }

  private int addDevice(ClusterFile cluster) {
    DeviceAddition addition = DeviceAddition.of(cluster, file, device, address);
    ClusterOptions.write(file, addition.text());
    return report(
        "Added %s to %s.\nNext: understudy cluster apply%s"
            .formatted(
                addition.added(),
                file,
                device.isEmpty()
                    ? ""
                    : "\nIt writes the device's files to %s; see docs/install/operators.md."
                        .formatted(file.resolveSibling("bundles").resolve(addition.added()))),
        addition.added());
  }

  private int addHosts(ClusterFile cluster) {
    if (cluster.voters().size() > 1) {
      throw Failure.usage(
          "%s already describes %d voting hosts, and was not changed. `understudy cluster replace HOST ADDRESS` replaces one that is lost; to add others, see \"Replace or add a voting host\" in docs/reference/cluster-file.md."
              .formatted(file, cluster.voters().size()));
    }
    ImmutableList<PublicHost> others = parsed("--standby", standbys, ClusterDraft.PUBLIC_HOST);
    ImmutableList<PublicHost> votes = parsed("--witness", witnesses, ClusterDraft.PUBLIC_HOST);
    TakeoverChoice choice =
        new TakeoverChoice(
            root.environment(),
            takeover.map(word -> parsed("--takeover", word, TakeoverChoice.WORDS)),
            !yes && new Questions(root.environment()).possible());
    choice.check(cluster);
    ClusterOptions.write(
        file, choice.written(cluster, withState(cluster, grown(cluster, others, votes))));
    String added =
        Stream.concat(others.stream(), votes.stream())
            .map(PublicHost::id)
            .collect(Collectors.joining(", "));
    return report("Added %s to %s.\nNext: understudy cluster apply".formatted(added, file), added);
  }

  /** Only root of the node sees what an engine can write to. Without that, apply asks for it. */
  private String withState(ClusterFile cluster, String grown) {
    String text = grown;
    String node = cluster.nodes().getFirst().id();
    try (HostAccess access = new HostAccess(root)) {
      for (Gateway gateway : cluster.gateways().values()) {
        if (gateway.engine().isPresent() && HostAccess.isThisMachine(cluster, node)) {
          text = withState(text, gateway, access.local(node).tools());
        }
      }
    } catch (IOException | Failure e) {
      root.environment()
          .tell("the engine's folders were not listed, and apply checks them: " + e.getMessage());
    }
    return text;
  }

  String withState(String text, Gateway gateway, HostTools tools) {
    List<EnginePlace> places =
        tools
            .output(HostManifest.ENGINE_AGENT, gateway.name(), "places")
            .orElse("")
            .lines()
            .flatMap(line -> EnginePlace.parse(line).stream())
            .toList();
    PlaceProposal proposal =
        new PlaceProposal(List.of(new PlaceProposal.Node(tools, places)), gateway.engine());
    return new PlaceOffer(root.environment(), !yes && new Questions(root.environment()).possible())
        .offered(text, gateway.name(), proposal, yes);
  }

  private int report(String text, String added) {
    root.printer().fact(text, Fields.of("file", file).put("added", added));
    return ExitCode.DONE.number();
  }

  private String grown(
      ClusterFile cluster, ImmutableList<PublicHost> others, ImmutableList<PublicHost> votes) {
    try {
      ClusterGrowth growth = ClusterGrowth.of(cluster, others, votes);
      return growth
          .in(SettingsFile.text(file, "name another with --file"), file.toString())
          .orElseThrow(() ->
              Failure.usage(
                  "%s was not changed, because its hosts are not on separate lines. Add these:\n%s"
                      .formatted(
                          file,
                          growth.lines().stream()
                              .map(line -> "  " + line)
                              .collect(Collectors.joining("\n")))));
    } catch (ConfigException e) {
      throw Failure.usage(
          "Nothing was written, because the file would be invalid: " + ClusterOptions.sentence(e));
    } catch (IllegalArgumentException e) {
      throw Failure.usage("Nothing was written: the tunnel's network is full, " + e.getMessage());
    }
  }
}
