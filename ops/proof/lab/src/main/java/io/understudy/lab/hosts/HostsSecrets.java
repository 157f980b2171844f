package io.understudy.lab.hosts;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.cluster.LabSecrets;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import java.nio.file.Path;
import java.security.SecureRandom;

/** The brokerage user of the hosts' lab: its secrets, and the story of where they are. */
final class HostsSecrets {
  private static final String UNIT = "understudyd.service";
  private static final String PASSWORD = "/etc/understudy/credentials/live-password";
  private static final String KEPT = "/run/right-password";
  private static final String SET = "understudy secret set live-password";

  private HostsSecrets() {}

  /** Draws the secrets, and writes them as the broker and install.sh want them. */
  static void draw(HostsWorld world) {
    Path folder = PrivateFiles.directory(world.folder().resolve("secrets"));
    LabSecrets secrets =
        LabSecrets.write(folder, 1, LabSettings.SecondFactor.TOTP, new SecureRandom());
    String users = LabPositions.users(secrets, 1 + EveryDriver.GATEWAYS.size());
    var _ = PrivateFiles.write(world.folder().resolve("users.json"), users);
    Path credentials = credentials(world);
    var _ = PrivateFiles.write(credentials.resolve("live-username"), LabCluster.USER + "\n");
    var _ = PrivateFiles.write(credentials.resolve("live-password"), secrets.password() + "\n");
    var _ =
        PrivateFiles.write(
            credentials.resolve("live-totp"), secrets.totpSecret().orElseThrow() + "\n");
  }

  /** The folder that an administrator carries to the nodes, and removes again. */
  static Path credentials(HostsWorld world) {
    return PrivateFiles.directory(world.folder().resolve("credentials"));
  }

  /** Looks for the secrets themselves in everything that a host has ever written to its disk. */
  static String segmented(HostsScene scene) {
    HostsWorld world = scene.world();
    String found = world.plumbing("find_secrets", credentials(world).toString());
    for (String line : found.lines().toList()) {
      String[] fields = line.split(" ", 2);
      DebianHost host = world.byId(fields[0]);
      if (!host.node() || !fields[1].startsWith("/etc/understudy/credentials/")) {
        throw new LabException("A secret of the gateway lies on " + line);
      }
      String mode = host.says("stat", "-c", "%a %U:%G", fields[1]);
      if (!mode.equals("600 root:root")) {
        throw new LabException("%s has mode and owner %s".formatted(line, mode));
      }
    }
    long files = found.lines().count();
    long expected = 3L * world.nodes().size();
    if (files != expected) {
      throw new LabException(
          "Expected the secrets in %d files of nodes, found: %s".formatted(expected, found));
    }
    expectUnreadable(world);
    return files + " files, all on nodes, 0600 root:root";
  }

  /** Ends with the right password on both nodes, as it began. */
  static String corrected(HostsScene scene) {
    var _ = scene.settled();
    DebianHost leader = scene.leader();
    DebianHost standby = scene.world().other(leader);
    String daemon = leader.property(UNIT, "MainPID");
    int logins = scene.logins();
    String setHere = SET + " --skip " + standby.id();
    var _ = leader.shell("cp %s %s".formatted(PASSWORD, KEPT));
    try {
      String told = leader.shell("echo another | " + setHere);
      if (!told.contains(standby.id())) {
        throw new LabException("secret set does not name the other node: " + told);
      }
      awaitNotReady(scene, standby);
    } finally {
      var _ = leader.shell("%s <%s; rm %2$s".formatted(setHere, KEPT));
    }
    var _ = scene.settled();
    var _ = standby.shell("touch " + PASSWORD);
    awaitNotReady(scene, standby);
    String findings = standby.shell("understudy cluster doctor || true");
    var _ = standby.shell("%s --skip %s <%s".formatted(SET, leader.id(), PASSWORD));
    var _ = scene.settled();
    if (!findings.contains("CredentialNotInUse")) {
      throw new LabException("The doctor overlooks a password that was edited: " + findings);
    }
    if (!daemon.equals(leader.property(UNIT, "MainPID")) || scene.logins() != logins) {
      throw new LabException("secret set has cost a restart or a login");
    }
    return "the standby was not ready while its password was outdated; no restart, no login";
  }

  private static void awaitNotReady(HostsScene scene, DebianHost standby) {
    var _ =
        scene
            .operator()
            .waits(
                HostsScene.SERVICE_LIMIT,
                "A standby that is not ready with an outdated password",
                view -> !view.standsBy(standby.id()));
  }

  /** The daemon's user reads them while the daemon runs, from memory, and by no other way. */
  private static void expectUnreadable(HostsWorld world) {
    for (DebianHost node : world.nodes()) {
      if (node.succeeds(
          "setpriv",
          "--reuid=understudy",
          "--regid=understudy",
          "--clear-groups",
          "cat",
          "/etc/understudy/credentials/live-password")) {
        throw new LabException("The daemon's user reads the files of secrets of " + node.id());
      }
    }
  }
}
