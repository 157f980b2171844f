package io.understudy.node.supervisor.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Bridges;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.ComposeFiles;
import io.understudy.node.supervisor.host.ComposeProgram;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Words;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A compose project: its containers, images, networks and mounts. */
record ProjectCheck(Findings found, Compose compose, Resolution resolved) {
  private static final String CANNOT_START = ", so the engine cannot start here.";
  private static final int METRICS_MAX = 4 << 20;

  static void run(Findings found, Bundle bundle, UnitCheck units) {
    Declaration declared = found.declared;
    Optional<Compose> compose = findCompose(found);
    if (compose.isEmpty()) {
      return;
    }
    Resolution resolved;
    List<Container> own;
    try {
      resolved = compose.get().resolve();
    } catch (HostException _) {
      found.missing(
          "Compose refuses " + declared.compose().orElseThrow() + CANNOT_START,
          "cd " + declared.folder() + " && " + compose.get() + " config");
      return;
    }
    try {
      own = containers(found);
    } catch (HostException _) {
      found.missing("Docker does not answer" + CANNOT_START, "docker ps shows why");
      return;
    }
    ProjectCheck check = new ProjectCheck(found, compose.get(), resolved);
    new CallerCheck(found, compose.get(), resolved).run(own);
    check.besideGateway();
    check.images();
    if (declared.isGateway()) {
      GatewayCheck.service(found, compose.get(), resolved, own);
    } else {
      check.network();
      check.externalNetworks();
    }
    check.mounts(units);
    HostJobs jobs = new HostJobs(Path.of("/"), units::isActive);
    // Of two agents with one project, the engine's knows which timers are declared.
    if (!declared.isGateway() || bundle.sharing(declared).isEmpty()) {
      List<String> ofSibling =
          bundle.find(declared.sibling()).map(Declaration::units).orElse(List.of());
      new OtherStarters(
              found, resolved.whole(), unit -> units.isDeclared(unit) || ofSibling.contains(unit))
          .check(jobs.all());
    }
    LineCheck.run(found, compose.get(), units, jobs);
    if (found.detailed) {
      Changes.ofAttachment(found, bundle, compose.get(), resolved.whole());
    }
  }

  static List<Container> containers(Findings found) throws HostException {
    return new Docker(found.runner).list(found.declared, List.of()).coveredBy(found.declared);
  }

  private static Optional<Compose> findCompose(Findings found) {
    Declaration declared = found.declared;
    Path file = declared.compose().orElseThrow();
    if (!found.runner.run(Command.of("id", "-u")).output().strip().equals("0")) {
      found.add(
          "NotPermitted",
          "Only root may inspect the engine's containers.",
          "sudo understudy cluster doctor");
    } else if (!Files.isRegularFile(file)) {
      found.missing(
          file + " is missing" + CANNOT_START,
          "run understudy cluster sync on a node that has it, or correct engine.compose");
    } else if (isSnap()) {
      found.missing(
          "Docker is installed as a snap, which cannot read the node's files in /run.",
          "save your volumes, and replace the snap by Docker's or your system's packages");
    } else if (new Docker(found.runner).isPodman()) {
      found.missing(
          "The engine needs Docker, but the program docker runs Podman here.",
          "move the project and its volumes to Docker: " + DockerPackages.installCommand());
    } else if (!hasProgram(found.runner)) {
      found.missing(
          "The engine needs Docker with Compose, which is not installed.",
          DockerPackages.installCommand());
    } else {
      try {
        return Optional.of(
            Compose.find(
                found.runner,
                declared,
                new RunFolder(declared.run()).environment().variables(declared)));
      } catch (HostException _) {
        found.missing(
            "Compose cannot read " + declared.folder() + "/.env" + CANNOT_START,
            "cd " + declared.folder() + " && docker compose config");
      }
    }
    return Optional.empty();
  }

  private static boolean isSnap() {
    return ProgramRunner.find("docker")
        .or(() -> Optional.of(Path.of("/snap/bin/docker")).filter(Files::exists))
        .filter(docker -> docker.endsWith("snap/bin/docker"))
        .isPresent();
  }

  private static boolean hasProgram(ProgramRunner runner) {
    try {
      var _ = ComposeProgram.find(runner);
      return true;
    } catch (HostException _) {
      return false;
    }
  }

  private Declaration declared() {
    return found.declared;
  }

  private Project project() {
    return resolved.project();
  }

  private Docker docker() {
    return new Docker(found.runner);
  }

  private void besideGateway() {
    String gateway = declared().gatewayService();
    String container = project().json().get("gateway", "container_name").text();
    List<String> sharing =
        project()
            .namesOf(service ->
                List.of("service:" + gateway, "container:" + container)
                        .contains(service.networkMode())
                    || service.get("volumes_from").names().stream()
                        .anyMatch(from -> (from + ":").startsWith(gateway + ":")));
    if (!gateway.isEmpty() && !sharing.isEmpty()) {
      found.add(
          "EngineStartsOthers",
          String.join(" ", sharing)
              + " shares the network or the volumes of "
              + gateway
              + ", and would bypass the relay or start the gateway.",
          "remove network_mode or volumes_from, and connect to "
              + gateway
              + ":"
              + declared().relayPort());
    }
  }

  private void images() {
    project().images().forEach(this::image);
    if (found.preview || declared().peers().isEmpty()) {
      return;
    }
    List<String> digests = docker().imageDigests(project());
    declared()
        .peers()
        .forEach((node, address) -> {
          List<String> there = imagesAt(address);
          String services =
              digests.stream()
                  .filter(own -> !own.endsWith("=missing") && !there.contains(own))
                  .map(own -> own.substring(0, own.indexOf('=')))
                  .filter(
                      service -> there.stream().anyMatch(each -> each.startsWith(service + "=")))
                  .collect(joining(" "));
          if (!services.isEmpty()) {
            found.add(
                "EngineImagesDiffer",
                "Node " + node + " has another image for " + services + ".",
                "understudy cluster sync");
          }
        });
  }

  private void image(String service, String image) {
    boolean former =
        Check.namesFormerGateway(declared(), image.replaceFirst("[:@].*", ""))
            && !project().namesOf(GatewayCheck::isJob).contains(service);
    if (former) {
      found.add(
          "EngineStartsOthers",
          "The service "
              + service
              + " is a former gateway, whose login would end the cluster's session.",
          "remove it from the project, also from depends_on");
    }
    if (docker().image(image, "{{.Id}}").isEmpty() && !former) {
      found.missing(
          "The image " + image + " is not on this host, so " + service + " cannot start here.",
          compose + " pull, or build");
    }
  }

  /** What the node at ADDRESS:PORT reports of its images; nothing if it does not answer. */
  private List<String> imagesAt(String address) {
    int colon = address.lastIndexOf(':');
    int millis = (int) Command.SHORT.toMillis() / 2;
    Pattern line =
        Pattern.compile(
            "(?m)^understudy_engine_images\\{(?=.*gateway=\""
                + Pattern.quote(declared().name())
                + "\").*images=\"([^\"]*)\"");
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(
              address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
          millis);
      socket.setSoTimeout(millis);
      socket
          .getOutputStream()
          .write(("GET /metrics HTTP/1.0\r\nHost: " + address + "\r\n\r\n").getBytes(UTF_8));
      return line.matcher(new String(socket.getInputStream().readNBytes(METRICS_MAX), UTF_8))
          .results()
          .flatMap(images -> Words.of(images.group(1)).stream())
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  private void network() {
    String bridge = declared().bridge();
    Optional<Project.Network> network = project().bridged(bridge);
    List<String> cutOff =
        project()
            .namesOf(service ->
                !service.networks().isEmpty()
                    && network.filter(each -> service.networks().contains(each.key())).isEmpty()
                    && (service.get("environment").element()
                            + " "
                            + service.get("command").element())
                        .contains(declared().relayHost()));
    if (network.isEmpty()
        && cutOff.isEmpty()
        && !project().namesOf(service -> service.networkMode().equals("host")).isEmpty()) {
      return;
    }
    if (bridge.isEmpty()) {
      cutOff(
          "The engine's containers cannot reach the relay.",
          "set container-network of the gateway, and run understudy cluster apply");
    } else if (network.isEmpty()) {
      if (project().networks().stream()
          .noneMatch(
              each -> each.external() && docker().isBridge(each.name(), bridge).orElse(false))) {
        cutOff(
            "No network of "
                + declared().compose().orElseThrow()
                + " is the bridge "
                + bridge
                + ".",
            "give that of your trader the driver_opts {"
                + Project.BRIDGE_OPTION
                + ": "
                + bridge
                + "}; create an external one again with that option");
      }
    } else if (!cutOff.isEmpty()) {
      cutOff(
          String.join(" ", cutOff)
              + " cannot reach the relay, which only the network "
              + network.get().key()
              + " does.",
          "add that network to the service");
    } else if (runs(found) && Bridges.isOther(docker(), declared(), network.get().name())) {
      cutOff(
          "The network "
              + network.get().name()
              + " is not the bridge "
              + bridge
              + ", so its containers cannot reach the relay.",
          "remove other containers from it, then run understudy failover");
    }
  }

  /** Whether the node has started it, and that start is over. */
  static boolean runs(Findings found) {
    RunFolder files = new RunFolder(found.declared.run());
    return !found.preview && Files.exists(files.wanted()) && !Files.exists(files.starting());
  }

  private void cutOff(String sentence, String remedy) {
    found.add("EngineCutOff", sentence, remedy);
  }

  /** Compose does not make these, and a prune removes those of a standby. */
  private void externalNetworks() {
    for (Project.Network network : project().usedNetworks()) {
      if (network.external()
          && network.definition().get("name").isPresent()
          && docker().run("network", "inspect", network.name()).status() == 1) {
        found.missing(
            "The external network " + network.name() + " is not on this host" + CANNOT_START,
            "make it with docker network create, as on the other node");
      }
    }
  }

  void places() {
    found.places(Place.ofProject(docker(), declared(), resolved));
    Stream.concat(ComposeFiles.of(compose, resolved.whole()).read().stream(), readByGateway())
        .forEach(file -> found.ofNode(HostFiles.real(file).toString()));
  }

  private void mounts(UnitCheck units) {
    places();
    List<Path> used =
        resolved.whole().mounts().stream()
            .flatMap(mount -> Place.onHost(docker(), declared(), mount).stream())
            .toList();
    declared().state().stream()
        .filter(state ->
            used.stream().noneMatch(path -> path.startsWith(state) || state.startsWith(path)))
        .filter(state -> !units.text().contains(state.toString()))
        .forEach(this::unusedState);
  }

  /** The gateway starts before the state is in place, so each node needs these of its own. */
  private Stream<Path> readByGateway() {
    List<Mount> mounts = project().mounts();
    return mounts.stream()
        .filter(mount -> mount.service().equals("-") && mount.volume().isEmpty())
        .filter(mount ->
            mounts.stream()
                .allMatch(other -> other.readOnly() || !other.path().equals(mount.path())))
        .flatMap(mount -> mount.path().stream())
        .filter(path -> path.startsWith(declared().folder()));
  }

  /** No obstacle, because the version that uses it may not have been deployed here yet. */
  private void unusedState(Path folder) {
    found.add(
        "EngineIncomplete",
        "No service mounts "
            + Mount.volumeAt(folder).map("the volume "::concat).orElse(folder.toString())
            + ", so what moves may not be the engine's state.",
        "deploy the version that uses it, or correct engine.state");
  }
}
