package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.annotations.VisibleForTesting;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.cluster.Differences;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.trading.TakeoverFigures;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts a cluster, tells its story with the real command line, and ends everything. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    description =
        "A cluster of real processes on this machine: login, crash, takeover, switchover.")
public final class Demo implements Callable<Integer> {
  private static final int CALLED_WRONGLY = 2;
  private static final Driver DEFAULT_DRIVER = Driver.CLIENT_PORTAL;
  private static final String DEFAULT_NODES = "a,b";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");
  private static final ImmutableSet<String> NAMES_TAKEN =
      ImmutableSet.of("witness", "broker", "alice");

  @Option(names = "--keep", description = "Leave the cluster running until Ctrl-C.")
  private boolean keep;

  @Option(names = "--paper", description = "No story: a cluster for ops/paper-check, until Ctrl-C.")
  private boolean paper;

  @Option(names = "--json", description = "Print the figures as one last line of JSON.")
  private boolean json;

  @Option(names = "--verbose", description = "Also print progress, whole statuses and all times.")
  private boolean verbose;

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      description = "The gateway program: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}")
  private Driver driver = DEFAULT_DRIVER;

  @Option(
      names = "--nodes",
      paramLabel = "NAME,NAME",
      description = "The names of the two nodes. Default: ${DEFAULT-VALUE}")
  private String nodes = DEFAULT_NODES;

  @Option(
      names = "--pictures",
      paramLabel = "FOLDER",
      description = "Draw the manual's pictures of the status page into this folder.")
  private @Nullable Path pictures;

  private final PrintStream out = System.out;

  @VisibleForTesting
  Demo() {}

  public static void main(String[] arguments) {
    System.exit(new picocli.CommandLine(new Demo()).execute(arguments));
  }

  @Override
  public Integer call() {
    Optional<String> objection = objection();
    if (objection.isPresent()) {
      System.err.println("demo: " + objection.get());
      return CALLED_WRONGLY;
    }
    Narrator narrator = new Narrator(out, verbose);
    if (paper) {
      return LoopbackRun.of(out, this::keepOnPaper);
    }
    return LoopbackRun.of(
        out, (processes, directory) -> summary(narrator, tell(processes, directory, narrator)));
  }

  private Optional<String> objection() {
    List<String> names = names();
    if (names.size() != 2
        || names.getFirst().equals(names.getLast())
        || !names.stream().allMatch(name -> NAME.matcher(name).matches())) {
      return Optional.of(
          "--nodes is '%s' (expected: two different names of a-z 0-9 -, such as alpha,beta)"
              .formatted(nodes));
    }
    if (names.stream().anyMatch(NAMES_TAKEN::contains)) {
      return Optional.of("the demo uses the names " + NAMES_TAKEN + " itself; give --nodes others");
    }
    if (pictures != null && paper) {
      return Optional.of("--pictures needs the story, which --paper leaves out");
    }
    if (pictures != null && !Files.isDirectory(pictures)) {
      return Optional.of("--pictures is '" + pictures + "' (expected: a folder that exists)");
    }
    return Optional.empty();
  }

  private List<String> names() {
    return Splitter.on(',').splitToList(nodes);
  }

  private LabSettings named(LabSettings settings) {
    return settings.withLoopbackNodes(names().getFirst(), names().getLast());
  }

  private Story.Figures story(LabCluster cluster, Narrator narrator) {
    if (pictures == null) {
      return Story.tell(cluster, narrator, (_, _) -> {});
    }
    Path home = cluster.directory().resolve("camera");
    try (PageCamera camera =
        new PageCamera(cluster.processes(), home, cluster.viewerTokenFile(), pictures)) {
      return Story.tell(
          cluster,
          narrator,
          (picture, node) -> camera.take(picture, node.endpoints().pageAddress()));
    }
  }

  private Story.Figures tell(LabProcesses processes, LabDirectory directory, Narrator narrator) {
    narrator.chapter("Start a cluster");
    long start = System.nanoTime();
    try (LabCluster cluster =
        LabCluster.start(
            processes,
            Installation.find(),
            directory.path(),
            named(LabSettings.asInstalled(driver)))) {
      introduce(narrator, cluster, Duration.ofNanos(System.nanoTime() - start));
      Story.Figures figures = story(cluster, narrator);
      if (keep) {
        figures.differences().lines().forEach(narrator::say);
        sayHowToUse(cluster);
        waitForInterrupt();
      }
      stop(narrator, cluster);
      return figures;
    }
  }

  private void keepOnPaper(LabProcesses processes, LabDirectory directory) {
    try (LabCluster cluster =
        LabCluster.start(
            processes, Installation.find(), directory.path(), named(LabSettings.onPaper(driver)))) {
      PaperCluster.prepare(cluster);
      sayHowToUse(cluster);
      PaperCluster.supervise(cluster);
    }
  }

  private static void introduce(Narrator narrator, LabCluster cluster, Duration duration) {
    narrator.say(
        "Three ZooKeeper servers, a simulated broker and two nodes run on loopback, all with mutual TLS (started in %s)."
            .formatted(Narrator.seconds(duration)));
    for (LabNode node : cluster.nodes()) {
      narrator
          .details()
          .say(
              "  node %s  pid %-7d api %s  relay %s  health http://%s/health  page https://%s/"
                  .formatted(
                      node.id(),
                      node.daemon().pid(),
                      node.endpoints().apiAddress(),
                      node.endpoints().relayAddress(),
                      node.endpoints().httpAddress(),
                      node.endpoints().pageAddress()));
    }
  }

  private void sayHowToUse(LabCluster cluster) {
    // For ops/paper-check --as.
    var _ =
        PrivateFiles.write(
            cluster.commandLine().contexts().resolveSibling("simulated-broker"),
            cluster.broker().uri() + "\n");
    out.println();
    out.println("The cluster keeps running. In another terminal:");
    out.println("  export UNDERSTUDY_CONFIG=" + cluster.commandLine().contexts());
    out.println("  " + cluster.commandLine().program() + " status --watch");
    for (LabNode node : cluster.nodes()) {
      out.println(
          "Node %s: pid %d, relay %s, health http://%s/health, status page https://%s"
              .formatted(
                  node.id(),
                  node.daemon().pid(),
                  node.endpoints().relayAddress(),
                  node.endpoints().httpAddress(),
                  node.endpoints().pageAddress()));
    }
    out.println();
    out.println("To see the status page, and to act there as an operator:");
    out.println("  1. Open this link in a browser on this machine. It signs you in.");
    out.println(cluster.signInLink(cluster.nodes().getFirst()));
    out.println("  2. Accept the browser's warning: the demo has made the certificate itself.");
    out.println("The page links to the other node's page. Its form also accepts what these print:");
    out.println(
        "  to act:   %s cluster pass %s"
            .formatted(cluster.commandLine().program(), cluster.operatorKey()));
    out.println("  to watch: cat " + cluster.viewerTokenFile());
    out.println();
    out.println("Stop it with Ctrl-C here, or with: kill " + ProcessHandle.current().pid());
    out.flush();
  }

  private static void waitForInterrupt() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("Interrupted", e);
    }
  }

  /** SIGTERM must be enough: the leader logs out, and no daemon leaves a gateway behind. */
  private static void stop(Narrator narrator, LabCluster cluster) {
    narrator.chapter("Stop");
    for (LabNode node : cluster.nodes()) {
      LabProcess.Stopped stopped = node.stop();
      if (stopped.killed() || !stopped.leftBehind().isEmpty()) {
        throw new LabException(
            "Node "
                + node.id()
                + (stopped.killed() ? " did not end when asked" : " left a process behind")
                + node.daemon().last());
      }
    }
    int violations = cluster.broker().report().path("violations").asInt(-1);
    if (violations != 0) {
      throw new LabException("The broker counted " + violations + " violations while stopping");
    }
    narrator.say(
        "Both nodes ended when asked, the leader after its logout; nothing is left behind.");
  }

  private void summary(Narrator narrator, Story.Figures figures) {
    narrator.chapter("Summary");
    narrator.say(
        "Crash takeover %s, without the wait for a one-time code %s"
            .formatted(
                Narrator.seconds(figures.crash().total()),
                Narrator.seconds(figures.crash().withoutTimeStep())));
    narrator.say(
        "Switchover     %s, without the wait for a one-time code %s"
            .formatted(
                Narrator.seconds(figures.switchover().total()),
                Narrator.seconds(figures.switchover().withoutTimeStep())));
    narrator.say("Logins %d, violations %d".formatted(figures.logins(), figures.violations()));
    figures.differences().lines().forEach(narrator::say);
    narrator.chapter("What next");
    nextSteps().forEach(narrator::say);
    if (json) {
      out.println(toJson(figures));
    }
  }

  @VisibleForTesting
  ImmutableList<String> nextSteps() {
    String command =
        "./ops/demo --keep"
            + (driver == DEFAULT_DRIVER ? "" : " --driver " + driver)
            + (nodes.equals(DEFAULT_NODES) ? "" : " --nodes " + nodes);
    return ImmutableList.of(
        "To keep the cluster running after the story, run: " + command,
        "It then prints a link that signs you in on the status page, and how to type commands.");
  }

  private String toJson(Story.Figures figures) {
    ObjectNode node = new JsonMapper().createObjectNode();
    node.put("crash_takeover_ms", figures.crash().total().toMillis());
    node.put("switchover_ms", figures.switchover().total().toMillis());
    ObjectNode phases = node.putObject("phases");
    phases(phases.putObject("crash_takeover"), figures.crash());
    phases(phases.putObject("switchover"), figures.switchover());
    node.put("logins", figures.logins());
    node.put("violations", figures.violations());
    node.put("driver", driver.toString());
    node.put("conditions", Differences.CONDITIONS);
    node.set("differences", figures.differences().toJson());
    return node.toString();
  }

  private static void phases(ObjectNode node, TakeoverFigures figures) {
    figures.phases().forEach((name, duration) -> node.put(name + "_ms", duration.toMillis()));
  }
}
