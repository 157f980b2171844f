package io.understudy.lab.hosts;

import io.understudy.lab.process.Finished;
import java.time.Duration;
import java.util.stream.Stream;

/** The operator's host, from which {@code cluster apply} reaches the others by ssh. */
record OperatorDesk(DebianHost host) {
  /** The cluster's folder there. */
  static final String FOLDER = "/root/cluster";

  private static final Duration APPLY_LIMIT = Duration.ofMinutes(15);

  /** Gives that host the cluster's folder as it is now, and a key that the others admit. */
  static OperatorDesk prepare(HostsWorld world) {
    DebianHost desk = world.host("operator");
    var _ = desk.shell("rm -rf " + FOLDER);
    HostsInstall.copyTree(world.cluster(), desk.disk(FOLDER));
    String key =
        desk.shell(
            "mkdir -p /root/.ssh; cd /root/.ssh; [ -e id_ed25519 ] || ssh-keygen -q -t ed25519 -N '' -f id_ed25519; cat id_ed25519.pub");
    for (DebianHost host : world.hosts().stream().filter(DebianHost::votes).toList()) {
      var _ =
          host.shell("mkdir -p /root/.ssh; echo '%s' >/root/.ssh/authorized_keys".formatted(key));
      var _ =
          desk.shell(
              "ssh-keyscan -T 30 %s >>/root/.ssh/known_hosts".formatted(host.publicAddress()));
    }
    return new OperatorDesk(desk);
  }

  Finished apply(String... options) {
    return cluster(
        Stream.concat(Stream.of("apply", "--yes"), Stream.of(options)).toArray(String[]::new));
  }

  Finished cluster(String... options) {
    Stream<String> verb = Stream.of("env", "--chdir=" + FOLDER, "understudy", "cluster");
    return host.run(APPLY_LIMIT, Stream.concat(verb, Stream.of(options)).toArray(String[]::new));
  }
}
