package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.ExpectedSocket;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.TunnelFacts;
import io.understudy.settings.gateway.GatewayKeys;
import java.util.ArrayList;
import java.util.List;

/** Whether our ports are bound where they should be, and nowhere else. */
final class PortCheck implements Check {
  static final ImmutableList<String> COMMAND = ImmutableList.of("ss", "-lntupH");

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return switch (machine.output(COMMAND)) {
      case Answer.Known<String>(String output) ->
          judge(
              manifest,
              withoutOwners(manifest, machine, ListeningSocket.parse(output)),
              tunnelPorts(machine));
      case Answer.Unknown<String> unknown ->
          ImmutableList.of(Unanswered.command("ports", unknown, "iproute2", "ss -lntup"));
    };
  }

  /** Until the first login, the owner's gateway may still have the port of its relay. */
  private static ImmutableList<ListeningSocket> withoutOwners(
      HostManifest manifest, Machine machine, List<ListeningSocket> sockets) {
    List<Integer> lent =
        manifest.sockets().stream()
            .filter(PortCheck::isRelay)
            .filter(each ->
                machine.file(each.program().replace(ExpectedSocket.RELAY, GatewayKeys.UNADOPTED))
                    instanceof Answer.Known<?>)
            .map(ExpectedSocket::port)
            .toList();
    return sockets.stream().filter(each -> !lent.contains(each.port())).collect(toImmutableList());
  }

  /** A host that only connects to others has a port that its kernel chooses, and that changes. */
  private static ImmutableSet<Integer> tunnelPorts(Machine machine) {
    return TunnelFacts.parse(machine.output(TunnelCheck.COMMAND).orElse("")).stream()
        .map(TunnelFacts::listenPort)
        .collect(ImmutableSet.toImmutableSet());
  }

  static ImmutableList<Finding> judge(
      HostManifest manifest,
      ImmutableList<ListeningSocket> sockets,
      ImmutableSet<Integer> tunnelPorts) {
    List<Finding> findings = new ArrayList<>();
    for (ExpectedSocket expected : manifest.sockets()) {
      findings.addAll(
          isStillPublished(manifest, expected, sockets)
              ? List.of(stillPublished(expected))
              : expected(expected, sockets));
    }
    sockets.stream()
        .filter(socket -> !socket.loopback() && !socket.address().equals(manifest.address()))
        .filter(socket -> manifest.sockets().stream().noneMatch(expected -> same(expected, socket)))
        .filter(socket -> !socket.protocol().equals("udp") || !tunnelPorts.contains(socket.port()))
        .distinct()
        .forEach(socket -> findings.add(unexpected(socket)));
    return ImmutableList.copyOf(findings);
  }

  /** On the only node, the container that the node replaces has that port until the login. */
  private static boolean isStillPublished(
      HostManifest manifest, ExpectedSocket expected, List<ListeningSocket> sockets) {
    List<ListeningSocket> found =
        sockets.stream().filter(socket -> same(expected, socket)).toList();
    return isRelay(expected)
        && manifest.nodes().isEmpty()
        && !found.isEmpty()
        && found.stream().allMatch(socket -> socket.program().equals("docker-proxy"));
  }

  private static boolean isRelay(ExpectedSocket expected) {
    return expected.program().startsWith(ExpectedSocket.RELAY);
  }

  private static Finding stillPublished(ExpectedSocket relay) {
    return new Finding(
        Symptom.PORT_UNEXPECTED,
        relay.protocol() + " " + relay.port(),
        "A container publishes the port of the " + relay.program() + ".",
        "if it is your former gateway, stop it before understudy login; otherwise change relay-port");
  }

  private static boolean same(ExpectedSocket expected, ListeningSocket socket) {
    return expected.protocol().equals(socket.protocol()) && expected.port() == socket.port();
  }

  private static List<Finding> expected(
      ExpectedSocket expected, ImmutableList<ListeningSocket> sockets) {
    String subject = expected.protocol() + " " + expected.port();
    List<ListeningSocket> found =
        sockets.stream().filter(socket -> same(expected, socket)).distinct().toList();
    boolean anywhere = expected.address().equals(ExpectedSocket.ANY_ADDRESS);
    boolean served =
        found.stream()
            .anyMatch(socket ->
                anywhere
                    || socket.address().equals(ListeningSocket.ANY)
                    || socket.address().equals(expected.address()));
    List<Finding> findings = new ArrayList<>();
    if (!served && expected.always()) {
      findings.add(
          new Finding(
              Symptom.PORT_SILENT,
              subject,
              "Nothing listens on "
                  + expected.address()
                  + ":"
                  + expected.port()
                  + ": "
                  + expected.program()
                  + ".",
              "systemctl --failed; sudo ss -lntup"));
    }
    if (!anywhere) {
      found.stream()
          .filter(socket -> !socket.loopback() && !socket.address().equals(expected.address()))
          .forEach(socket -> findings.add(elsewhere(subject, expected, socket)));
    }
    return findings.isEmpty() && served
        ? List.of(
            Finding.healthy(subject, "Bound only where it should be: " + expected.program() + "."))
        : findings;
  }

  private static Finding elsewhere(
      String subject, ExpectedSocket expected, ListeningSocket socket) {
    boolean toAll = socket.address().equals(ListeningSocket.ANY);
    return new Finding(
        toAll ? Symptom.PORT_OPEN_TO_ALL : Symptom.PORT_ELSEWHERE,
        subject,
        "%s is bound to %s instead of only %s."
            .formatted(
                capital(expected.program()),
                toAll ? "all addresses" : socket.address(),
                expected.address()),
        (isRelay(expected) ? "if your former gateway has that port, stop it; otherwise " : "")
            + "understudy cluster apply; sudo ss -lntup 'sport = :"
            + expected.port()
            + "'");
  }

  private static String capital(String words) {
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  private static Finding unexpected(ListeningSocket socket) {
    return new Finding(
        Symptom.PORT_UNEXPECTED,
        socket.protocol() + " " + socket.port(),
        "A program that the bundle does not know listens outside the tunnel: " + socket + ".",
        "sudo ss -lntup 'sport = :"
            + socket.port()
            + "'; unless you need it from outside, as for ssh, the firewall should block it");
  }
}
