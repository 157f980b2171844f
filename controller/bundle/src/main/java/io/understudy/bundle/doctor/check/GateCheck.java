package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.ExpectedSocket;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.regex.Pattern;

/**
 * Whether only the daemon reaches the ports of the gateway programs. It connects to them, and sends
 * nothing. A port on which nothing listens yet refuses everyone, so it also reads the rules.
 */
final class GateCheck implements Check {
  static final ImmutableList<String> TABLE =
      ImmutableList.of("nft", "list", "table", "inet", "understudy_gate");
  static final ImmutableList<String> USER = ImmutableList.of("id", "-un");

  private static final ImmutableList<String> AS_NOBODY =
      ImmutableList.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

  /** Prints those of its arguments that accept a connection. */
  private static final String KNOCK =
      """
      for port; do
        for address in 127.0.0.1 ::1; do
          timeout 2 bash -c "exec 3<>/dev/tcp/$address/$port && echo $port" &
        done
      done
      wait
      """;

  static final String SUBJECT = "gateway programs";
  private static final String REMEDY =
      "understudy cluster apply; sudo nft -f /etc/understudy/gate.nft shows"
          + " why the rules do not load";

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    ImmutableList<String> ports = ports(manifest);
    if (ports.isEmpty()) {
      return ImmutableList.of();
    }
    return ImmutableList.of(
        switch (machine.output(USER)) {
          case Answer.Known<String>(String user) -> tried(user.strip(), ports, machine);
          case Answer.Unknown<String> unknown ->
              Unanswered.command(SUBJECT, unknown, "coreutils", "id -un");
        });
  }

  static ImmutableList<String> ports(HostManifest manifest) {
    return manifest.sockets().stream()
        .filter(socket -> socket.program().startsWith(ExpectedSocket.GATEWAY_PROGRAM))
        .map(socket -> Integer.toString(socket.port()))
        .collect(ImmutableList.toImmutableList());
  }

  static ImmutableList<String> knock(String user, ImmutableList<String> ports) {
    return ImmutableList.<String>builder()
        .addAll(user.equals("root") ? AS_NOBODY : ImmutableList.of())
        .add("bash", "-c", KNOCK, "knock")
        .addAll(ports)
        .build();
  }

  private static Finding tried(String user, ImmutableList<String> ports, Machine machine) {
    if (user.equals("understudy")) {
      return new Finding(
          Symptom.NOT_PERMITTED,
          SUBJECT,
          "The daemon's user cannot test whether other users reach the gateway programs.",
          Unanswered.AS_ROOT);
    }
    String caller = user.equals("root") ? "nobody" : user;
    return switch (machine.output(knock(user, ports))) {
      case Answer.Known<String>(String open) when !open.isBlank() ->
          new Finding(
              Symptom.GATE_BYPASSED,
              SUBJECT,
              "The user %s reaches port %s, and can place orders there even during a halt."
                  .formatted(caller, String.join(", ", open.lines().distinct().sorted().toList())),
              REMEDY);
      case Answer.Known<String> _ -> read(caller, ports, machine);
      case Answer.Unknown<String> unknown ->
          Unanswered.command(SUBJECT, unknown, "util-linux", String.join(" ", AS_NOBODY) + " id");
    };
  }

  private static Finding read(String caller, ImmutableList<String> ports, Machine machine) {
    return switch (machine.output(TABLE)) {
      case Answer.Known<String>(String rules)
          when ports.stream().allMatch(port -> refuses(rules, port)) ->
          Finding.healthy(
              SUBJECT,
              "Only the daemon may connect to port %s; the user %s was refused."
                  .formatted(String.join(", ", ports), caller));
      case Answer.Unknown<String> unknown
          when unknown.cause() == Answer.Cause.NOT_PERMITTED
              || unknown.cause() == Answer.Cause.TIMED_OUT ->
          Unanswered.command(SUBJECT, unknown, "nftables", String.join(" ", TABLE));
      case Answer.Known<String> _, Answer.Unknown<String> _ ->
          new Finding(
              Symptom.GATE_BYPASSED,
              SUBJECT,
              "The table inet understudy_gate is not loaded or out of date: after a login, every"
                  + " user of this host could place orders even during a halt.",
              REMEDY);
    };
  }

  private static boolean refuses(String rules, String port) {
    return Pattern.compile("dport .*\\b" + port + "\\b.* meta skuid != .* reject")
        .matcher(rules)
        .find();
  }
}
