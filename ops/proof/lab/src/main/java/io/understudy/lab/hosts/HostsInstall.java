package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Bundles on their way to the hosts, as an administrator carries them. */
final class HostsInstall {
  static final String BUNDLE = "/root/bundle";
  static final String PACKAGES = "/root/debs";
  static final String SECRETS = "/root/secrets";
  private static final String CACHES = "/var/cache/understudy";
  private static final Duration INSTALL_LIMIT = Duration.ofMinutes(15);

  private HostsInstall() {}

  /** Renders the bundles again. */
  static void render(HostsWorld world) {
    var _ = world.administrates("cluster", "render", "--out", "bundles");
  }

  static void offerPackages(HostsWorld world, DebianHost host) {
    copyTree(world.packages(), host.disk(PACKAGES));
    offerCaches(world, host);
  }

  /** The start-up caches that the installation of the packages would otherwise make. */
  static void offerCaches(HostsWorld world, DebianHost host) {
    host.shell("install -d -m 755 " + CACHES);
    for (String name : cachesUsedBy(host)) {
      for (String file : List.of(name, name + ".inputs")) {
        put(world.caches().resolve(file), host, CACHES + "/" + file);
      }
    }
  }

  /** The installation has kept those caches, and has made none that the host does not use. */
  static void expectNoNewCache(HostsWorld world, DebianHost host) {
    List<String> present =
        host.shell("cd %s; ls *.aot".formatted(CACHES)).lines().sorted().toList();
    if (!present.equals(cachesUsedBy(host))) {
      throw new LabException(
          "%s has the caches %s, and uses %s".formatted(host.id(), present, cachesUsedBy(host)));
    }
    for (String name : present) {
      var _ =
          Finished.outputOf(
              List.of(
                  "cmp",
                  world.caches().resolve(name).toString(),
                  host.disk(CACHES + "/" + name).toString()));
    }
  }

  /** In the order of their names. A host outside the cluster becomes a single node. */
  private static List<String> cachesUsedBy(DebianHost host) {
    Stream<String> ofRole =
        host.node() || !host.member()
            ? Stream.of("node", "supervisor", "undertaker", "zookeeper")
            : host.votes() ? Stream.of("zookeeper") : Stream.empty();
    Stream<String> programs =
        Stream.concat(ofRole, Stream.of("understudy-cluster", "understudy-nodes")).sorted();
    return programs.map(program -> program + "_opt_understudy_runtime.aot").toList();
  }

  /** Carries the bundle of the host there and runs its script, which has to succeed. */
  static String install(HostsWorld world, DebianHost host) {
    carry(world, host);
    return script(host, "install.sh", "--debs", PACKAGES, "--secrets", SECRETS);
  }

  /** Another program holds dpkg's lock until the script says that it waits. */
  static void installWhileDpkgIsBusy(DebianHost host) {
    String script =
        """
        exec 3< <(exec perl -MFcntl -e 'open F, ">>/var/lib/dpkg/lock-frontend"; $| = 1;
          fcntl F, F_SETLKW, $lock = pack "ssx4qqix4", F_WRLCK, 0, 0, 0, 0 or die; print "$$\\n"; sleep' 2>&1)
        read -r holder <&3
        "$@" | while read -r line; do echo "$line"; [[ $line != *"waiting for dpkg's lock"* ]] || kill "$holder"; done
        """;
    Finished finished =
        host.run(
            INSTALL_LIMIT,
            "bash",
            "-euo",
            "pipefail",
            "-c",
            script,
            "busy",
            BUNDLE + "/install.sh",
            "--debs",
            PACKAGES,
            "--secrets",
            SECRETS);
    if (finished.exitCode() != 0 || !finished.output().contains("waiting for dpkg's lock")) {
      throw new LabException(
          host.id() + " did not wait for dpkg's lock and install: " + finished.output().strip());
    }
  }

  /** A foreign runtime alone is refused before any change. It then stays beside the host's own. */
  static void offerOtherArchitecture(DebianHost host) {
    host.shell(
        """
        cd /root; mkdir -p other foreign; ln debs/*_all.deb other
        dpkg-deb -e debs/understudy-runtime_*.deb foreign/DEBIAN
        sed -i 's/^Architecture: .*/Architecture: riscv64/' foreign/DEBIAN/control
        dpkg-deb -b foreign other; cp other/*_riscv64.deb debs
        """);
    Finished refused = anyhow(host, "install.sh", "--debs", "/root/other");
    if (refused.exitCode() != 1 || !refused.output().contains("for its architecture")) {
      throw new LabException(
          host.id() + " did not refuse a foreign runtime: " + refused.output().strip());
    }
  }

  /** Replaces the bundle that lies on the host. */
  static void carry(HostsWorld world, DebianHost host) {
    Path target = host.disk(BUNDLE);
    if (Files.exists(target)) {
      PrivateFiles.deleteTree(target);
    }
    copyTree(world.bundle(host), target);
  }

  /** Runs a script of the bundle; it has to succeed. */
  static String script(DebianHost host, String script, String... arguments) {
    Finished finished = anyhow(host, script, arguments);
    if (finished.exitCode() != 0) {
      throw new LabException(
          "%s: %s %s ended with status %d: %s"
              .formatted(
                  host.id(),
                  script,
                  String.join(" ", arguments),
                  finished.exitCode(),
                  finished.output().strip()));
    }
    return finished.output();
  }

  /** The same, whatever its exit status. */
  static Finished anyhow(DebianHost host, String script, String... arguments) {
    ImmutableList<String> command =
        ImmutableList.<String>builder().add(BUNDLE + "/" + script).add(arguments).build();
    return host.run(INSTALL_LIMIT, command.toArray(String[]::new));
  }

  /** Copies a file of this machine to the host; it belongs to root there. */
  static void put(Path file, DebianHost host, String target) {
    try {
      Files.createDirectories(host.disk(target).getParent());
      var _ =
          Files.copy(
              file,
              host.disk(target),
              StandardCopyOption.REPLACE_EXISTING,
              StandardCopyOption.COPY_ATTRIBUTES);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot copy " + file + " to " + host.id(), e);
    }
  }

  static void copyTree(Path from, Path to) {
    copy("-a", from, to);
  }

  /** For a folder whose links lead out of it. */
  static void copyFollowingLinks(Path from, Path to) {
    copy("-aL", from, to);
  }

  private static void copy(String options, Path from, Path to) {
    Finished finished =
        Finished.run(
            INSTALL_LIMIT,
            "cp",
            ImmutableList.of("cp", options, "--", from.toString(), to.toString()));
    if (finished.exitCode() != 0) {
      throw new LabException(finished.output().strip());
    }
  }
}
