package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.HOME;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The project of first-day/external on the first machine, as its owner makes and edits it. */
record TradingProject(HostsWorld world, DebianHost node) {
  /** The gateway need not install itself in each new container. */
  static final String PREINSTALLED = "preinstalled";

  /** The trader takes the numbers of its orders from PostgreSQL. */
  static final String NUMBERS_IN_DB = "numbers-in-db";

  /** It is the owner's checkout, with a script that deploys. The gateway has a named volume. */
  static final String FROM_GIT = "from-git";

  /** The trader mounts the project's folder, which becomes its state, and has an env_file. */
  static final String WHOLE_FOLDER = "whole-folder";

  /** The gateway has no key for one-time codes. */
  static final String TAP = "tap";

  private static final String FILES =
      "cd %s; ls -A --ignore=%s; sha256sum compose.yaml .env".formatted(HOME, OverrideLink.NAME);

  /** Each trait is an empty file, which the played programs look for. */
  void create(String... traits) {
    Path home = node.disk(HOME + "/played");
    Path secrets = HostsSecrets.credentials(world);
    try {
      Files.createDirectories(home);
      for (String name :
          List.of(
              "compose.yaml", "set-up.sh", "trader.cjs", "gateway.sh", "page.cjs", "migrate.sh")) {
        Files.write(
            home.resolve(name),
            Resources.toByteArray(Resources.getResource(TradingProject.class, "trading/" + name)));
      }
      for (String trait : traits) {
        Files.writeString(home.resolve(trait), "");
      }
      Files.writeString(
          home.resolveSibling(".env"),
          "RISK=1\nNAME=%s\nPASSWORD=%sCODE=%s"
              .formatted(
                  LabCluster.USER,
                  Files.readString(secrets.resolve("live-password")),
                  Files.readString(secrets.resolve("live-totp"))));
      try (var packages = Files.newDirectoryStream(world.packages(), "understudy-runtime_*.deb")) {
        Files.copy(packages.iterator().next(), home.resolve("runtime.deb"));
      }
    } catch (IOException e) {
      throw new LabException("Cannot write " + home, e);
    }
    world.simulates("InstallIbGateway", home.resolve("tool").toString());
    var _ = node.shell("cd %s && chmod -R a+rX . && cd played && sh set-up.sh".formatted(HOME));
  }

  /** Runs Compose as the owner does. The lab's hosts have no buildx. */
  void compose(String arguments) {
    String line = "cd %s && DOCKER_BUILDKIT=0 docker compose %s".formatted(HOME, arguments);
    Finished finished = node.run(FirstDay.LIMIT, "sh", "-c", line);
    KeptGateway.require(finished.exitCode() == 0, "`" + line + "` failed: " + finished.output());
  }

  /** Runs that script of the lab in the project's folder, as its owner. */
  void edit(String script, String arguments) {
    try {
      String text =
          Resources.toString(
              Resources.getResource(TradingProject.class, "trading/" + script), UTF_8);
      var _ = asOwner("set -- " + arguments + "\n" + text);
    } catch (IOException e) {
      throw new LabException("Cannot read " + script, e);
    }
  }

  /** In the project's folder, which is root's unless it is a checkout. */
  String asOwner(String script) {
    String owner = node.says("stat", "-c", "%U", HOME);
    return node.says(
        "runuser", "-u", owner, "--", "sh", "-euc", "umask 022; cd " + HOME + "; " + script);
  }

  /** The version of the trader's source. */
  int version() {
    return Integer.parseInt(node.says("cat", HOME + "/trader/version"));
  }

  /** Edits the trader's source, and returns its new version. */
  int nextVersion() {
    int version = version() + 1;
    var _ = node.shell("echo %d >%s/trader/version".formatted(version, HOME));
    return version;
  }

  /** Edits .env, and returns the new value. */
  int nextRisk() {
    expectOnlyTheLink();
    int risk = Integer.parseInt(node.says("sed", "-n", "s/^RISK=//p", HOME + "/.env")) + 1;
    var _ = node.says("sed", "-i", "s/^RISK=.*/RISK=" + risk + "/", HOME + "/.env");
    rememberFiles();
    return risk;
  }

  void rememberFiles() {
    var _ = node.shell("(%s) >/root/files".formatted(FILES));
  }

  void expectFilesAsLeft() {
    new OverrideLink(node, HOME).expectAbsent();
    expectOwnersFiles();
  }

  /** The node has added its link, and has changed nothing else. */
  void expectOnlyTheLink() {
    new OverrideLink(node, HOME).await();
    expectOwnersFiles();
  }

  private void expectOwnersFiles() {
    var _ = node.shell("(%s) | diff /root/files -".formatted(FILES));
  }
}
