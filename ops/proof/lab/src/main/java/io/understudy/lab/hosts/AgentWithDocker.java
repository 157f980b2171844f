package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import com.google.common.io.Resources;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * An engine's agent with real Docker and systemd, and two containers that sleep. The stranger gets
 * the bundle of a single node, whose daemon never starts: this story sends the daemon's requests.
 */
final class AgentWithDocker {
  private static final String HOME = "/opt/sleepers";
  private static final String TRADER = "sleepers-trader-1";
  private static final String SIDE = "sleepers-side-1";
  private static final String OVERRIDE_UNIT = "understudy-override-live.service";
  private static final String SOCKET_UNIT = "understudy-engine-live.socket";
  private static final String SLEEPERS = "^sleep 86399";
  private static final String DEPLOY = "/etc/understudy/engine-agent.sh live sync up";
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final String ENGINE =
      """
          container-network: br-engine
          engine:
            compose: /opt/sleepers/compose.yaml
      """;

  private final DebianHost host;
  private final OverrideLink link;
  private final List<String> transcript = new ArrayList<>();

  private AgentWithDocker(DebianHost host) {
    this.host = host;
    this.link = new OverrideLink(host, HOME);
  }

  static String tell(HostsScene scene) {
    HostsWorld world = scene.world().forCluster("sleepers-" + System.currentTimeMillis());
    AgentWithDocker story = new AgentWithDocker(world.stranger());
    story.install(world, HostsSecrets.credentials(scene.world()));
    try (AgentLine agent = new AgentLine(story.host, "/run/" + SOCKET_UNIT, story::note)) {
      story.refusal(agent);
      story.unchangedUp(agent);
      story.otherProjects(agent);
      story.stopAndCrash(agent);
      story.deployment(agent);
      story.ownOverride();
      story.otherProjects(agent);
      story.copyWithTheSameName(agent);
      story.dockerRestart(agent);
      story.frozenDocker(agent);
      story.refusalBesideTheLine(agent);
      story.types("systemctl stop %s && rm %s".formatted(OVERRIDE_UNIT, OverrideLink.NAME));
      story.types("[ -z \"$(find . -maxdepth 1 -type l)\" ]");
      story.link.expectAbsent();
    } catch (LabException e) {
      throw new LabException(e.getMessage() + "\n" + String.join("\n", story.transcript), e);
    }
    return "";
  }

  private void install(HostsWorld world, Path secrets) {
    HostsSetup.init(world, "--single=" + host.id(), "--driver=ib-gateway");
    Path file = world.cluster().resolve("cluster.yaml");
    try {
      var _ =
          PrivateFiles.write(
              file, HostsSetup.inserted(Files.readString(file), "\noperators:", ENGINE));
      Files.createDirectories(host.disk(HOME));
      for (String name : List.of("compose.yaml", "set-up.sh")) {
        Files.write(
            host.disk(HOME + "/" + name),
            Resources.toByteArray(
                Resources.getResource(AgentWithDocker.class, "sleepers/" + name)));
      }
    } catch (IOException e) {
      throw new LabException("Cannot prepare " + host.id(), e);
    }
    HostsInstall.render(world);
    types("sh set-up.sh && rm -rf %s %s".formatted(HostsInstall.PACKAGES, HostsInstall.SECRETS));
    HostsInstall.copyTree(secrets, host.disk(HostsInstall.SECRETS));
    HostsInstall.offerPackages(world, host);
    HostsInstall.carry(world, host);
    var _ =
        HostsInstall.script(
            host,
            "install.sh",
            "--no-start",
            "--debs",
            HostsInstall.PACKAGES,
            "--secrets",
            HostsInstall.SECRETS);
    types("systemctl daemon-reload && systemctl start %s %s".formatted(OVERRIDE_UNIT, SOCKET_UNIT));
  }

  private void refusal(AgentLine agent) {
    expectOk(agent, "lead no");
    link.expectRefusal("docker compose up -d");
    link.expectRefusal("cd settings && docker compose up -d");
    types(DEPLOY + " && [ -z \"$(docker ps --quiet)\" ]");
    awaitLook(agent, "a stopped engine", look -> look.startsWith("stopped"));
  }

  private void unchangedUp(AgentLine agent) {
    expectOk(agent, "lead yes");
    expectOk(agent, "start 7 clean");
    awaitBoth(agent);
    String trader = start(TRADER);
    String side = start(SIDE);
    types("docker compose up -d");
    awaitBoth(agent);
    require(
        start(TRADER).equals(trader) && start(SIDE).equals(side),
        "An unchanged `up -d` has replaced or restarted a container");
  }

  /** Commands in a copy of the folder, also from a shell that has loaded this project's .env. */
  private void otherProjects(AgentLine agent) {
    String all = "docker ps --all --quiet; docker network ls --quiet";
    String before = host.shell(all) + start(TRADER);
    types("touch .env && rm -rf ../paper && cp -a . ../paper");
    for (String line :
        List.of(
            "cd ../paper && docker compose up -d",
            "cd ../paper && docker compose down -v",
            "set -a && . ./.env && cd ../paper && docker compose down -v")) {
      types("(%s) 2>&1 | grep this-is-not-the-project".formatted(line));
    }
    awaitBoth(agent);
    require(before.equals(host.shell(all) + start(TRADER)), "A copy has changed the containers");
  }

  /** From now on, the project has the line. The doctor names a call that fails with it. */
  private void ownOverride() {
    types("echo 'services: {}' >own && mv own " + OverrideLink.NAME);
    awaitShell("grep '^COMPOSE_FILE=compose.yaml:compose.override.yaml:/var/lib/' .env");
    String call = "docker compose --project-directory " + HOME + " ps";
    types("cd / && ! " + call);
    types("mkdir -p /etc/cron.d && echo '0 9 * * * root %s' >/etc/cron.d/report".formatted(call));
    types("/etc/understudy/engine-agent.sh live check | grep 'Line 1 of /etc/cron.d/report runs'");
    types("rm /etc/cron.d/report");
  }

  /** Compose takes it for the project itself, as it would without a node. */
  private void copyWithTheSameName(AgentLine agent) {
    types("cd ../paper && docker compose -p sleepers up -d --force-recreate trader");
    String folder = "docker inspect -f '{{.Config.Labels}}' " + TRADER + " | grep working_dir:";
    awaitLook(agent, "the project's own trader", _ -> host.succeeds("sh", "-c", folder + HOME));
    awaitBoth(agent);
  }

  /** With another file of variables, each version of Compose ignores the line. */
  private void refusalBesideTheLine(AgentLine agent) {
    expectOk(agent, "lead no");
    // A single node has no link for a standby.
    types("sed -i 's/^peers=()/peers=(beta=127.0.0.1:1)/' /etc/understudy/engine-live.conf");
    awaitShell("test -L compose.override.yml");
    types("docker compose up -d 2>&1 | grep only-the-leader");
    types("docker compose --env-file /dev/null up -d 2>&1 | grep only-the-leader");
    types("cd settings && ! docker compose up -d && [ -z \"$(docker ps --quiet)\" ]");
  }

  private void awaitShell(String line) {
    require(
        Waiting.until(LIMIT, PAUSE, () -> host.succeeds("sh", "-c", "cd " + HOME + " && " + line)),
        "Waited in vain for `" + line + "`");
  }

  /** The restart of the other service shows that the agent had its chance to start the trader. */
  private void stopAndCrash(AgentLine agent) {
    String trader = start(TRADER);
    String side = start(SIDE);
    types("docker compose stop trader");
    awaitLook(agent, "the owner's stop", look -> namesAsStopped(look, "trader"));
    types("docker kill " + SIDE);
    awaitLook(
        agent,
        "the restart of the killed service",
        look ->
            look.startsWith("running")
                && namesAsStopped(look, "trader")
                && runs(SIDE)
                && !start(SIDE).equals(side));
    require(!runs(TRADER) && start(TRADER).equals(trader), "The stopped trader was started again");
    types("docker compose start trader");
    awaitBoth(agent);
  }

  /** The step of `cluster sync --deploy`, without the daemon's word about what is stopped. */
  private void deployment(AgentLine agent) {
    String trader = start(TRADER);
    String side = start(SIDE);
    types(DEPLOY);
    require(
        start(TRADER).equals(trader) && start(SIDE).equals(side),
        "An unchanged deployment has restarted a container");

    types("docker compose stop trader");
    awaitLook(agent, "the owner's stop", look -> namesAsStopped(look, "trader"));
    types("echo VERSION=2 >>.env && " + DEPLOY);
    awaitLook(
        agent,
        "the owner's stop",
        look -> look.startsWith("running") && namesAsStopped(look, "trader"));
    require(!runs(TRADER), "The deployment has started the stopped trader");
    types("docker compose start trader");
    types("docker inspect -f '{{.Config.Env}}' %s | grep VERSION=2".formatted(TRADER));
    awaitBoth(agent);
    require(start(SIDE).equals(side), "The deployment has restarted an unchanged service");

    String second = start(TRADER);
    types("echo 2 >settings/limit && " + DEPLOY);
    awaitBoth(agent);
    require(
        start(TRADER).equals(second) && !start(SIDE).equals(side),
        "A changed file must restart the service that mounts it, and no other");

    String restarted = start(SIDE);
    types("echo 2 >settings/next && mv settings/next settings/limit && " + DEPLOY);
    require(start(SIDE).equals(restarted), "A file with the same contents has caused a restart");
    types("rm settings/limit && " + DEPLOY);
    awaitBoth(agent);
    require(!start(SIDE).equals(restarted), "The service runs on with a file that was deleted");
  }

  private void dockerRestart(AgentLine agent) {
    String trader = start(TRADER);
    types("systemctl restart docker");
    awaitBoth(agent);
    require(!start(TRADER).equals(trader), "The restart of Docker has not ended the trader");
  }

  /** Only Docker can confirm the end, so the answer to the stop may come after it has thawed. */
  private void frozenDocker(AgentLine agent) {
    String dockerd = host.property("docker", "MainPID");
    types("test $(pgrep -cf '%s') = 2 && kill -STOP %s".formatted(SLEEPERS, dockerd));
    try {
      agent.send("stop");
      require(
          Waiting.until(LIMIT, PAUSE, () -> !host.succeeds("pgrep", "-f", SLEEPERS)),
          "The engine still runs after `stop`, while Docker is frozen");
    } finally {
      types("kill -CONT " + dockerd);
    }
    var _ = agent.answerTo("stop");
    awaitLook(agent, "a stopped engine", look -> look.startsWith("stopped"));
  }

  private void awaitBoth(AgentLine agent) {
    awaitLook(
        agent,
        "both services",
        look ->
            look.startsWith("running") && namesAsStopped(look, "-") && runs(TRADER) && runs(SIDE));
  }

  private static boolean namesAsStopped(String look, String names) {
    return look.matches(".*\\[Stopped 7 [0-9]+ " + names + "].*");
  }

  /** Each {@code look} also makes the agent restart what has ended. */
  private static void awaitLook(AgentLine agent, String what, Predicate<String> wanted) {
    require(
        Waiting.until(LIMIT, PAUSE, () -> wanted.test(agent.ask("look"))),
        "Waited in vain for " + what);
  }

  private static void expectOk(AgentLine agent, String request) {
    require(agent.ask(request).startsWith("ok"), "The agent has refused `" + request + "`");
  }

  private boolean runs(String container) {
    return KeptGateway.runs(host, container);
  }

  /** Its id, and when it was started. It may be missing while Compose replaces it. */
  private String start(String container) {
    return host.shell(
        "docker inspect -f '{{.Id}} {{.State.StartedAt}}' %s || true".formatted(container));
  }

  private void types(String line) {
    Finished typed = host.run(HostsScene.SERVICE_LIMIT, "sh", "-c", "cd " + HOME + " && " + line);
    note("$ %s\n%s[status %d]".formatted(line, typed.output(), typed.exitCode()));
    require(
        typed.exitCode() == 0,
        "`%s` ended with status %d: %s".formatted(line, typed.exitCode(), typed.output()));
  }

  private void note(String entry) {
    if (transcript.isEmpty() || !transcript.getLast().equals(entry)) {
      transcript.add(entry);
    }
  }
}
