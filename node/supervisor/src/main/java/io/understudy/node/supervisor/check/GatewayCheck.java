package io.understudy.node.supervisor.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.Overrides;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What safety needs of the user's own gateway. */
final class GatewayCheck {
  /** On which IB Gateway, TWS and the proxies of those images offer the API. */
  private static final Pattern API_PORTS = Pattern.compile("400[0-4]|749[6-9]|9000");

  private static final Pattern STARTS_CONTAINER =
      Pattern.compile("(docker|podman|compose) (run|start|up|compose|-)");

  /** The settings that the doctor's {@code ToolSettings} knows. */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?i)((TRADING|DUAL)_MODE|ACTION|TIMEOUT|_CAP|RESTARTS|^SSH_TUNNEL|^CUSTOM_CONFIG|^USE_IBG_CONTROLLER|MASTER.*ID)$");

  /** With one of these variables, a gateway's image may log in. */
  private static final String LOGIN =
      "((TWS|IBC)_USERID|(IB_)?USERNAME|IBEAM_ACCOUNT)(_FILE)?|CUSTOM_CONFIG";

  private static final Path INSTALLED = Path.of("/etc/understudy");
  private static final int KNOCK_MILLIS = 1_000;

  private GatewayCheck() {}

  static void unit(Findings found, Systemd systemd, String service) {
    if (STARTS_CONTAINER.matcher(systemd.property("ExecStart", service)).find()) {
      found.add(
          "ToolUnsafe",
          service + " starts a container, whose address the firewall cannot close.",
          "declare its compose file as external.compose instead");
    }
    String group = systemd.property("ControlGroup", service);
    String allowed = portOf(found.declared.published());
    (group.isEmpty() ? "" : found.runner.run(Command.of("ss", "-Hltn", "--cgroup")).output())
        .lines()
        .filter(line -> line.contains("cgroup:" + group))
        .map(line -> portOf(Words.of(line).get(3)))
        .filter(port -> API_PORTS.matcher(port).matches() && !port.equals(allowed))
        .sorted()
        .forEach(port ->
            found.add(
                "GateBypassed",
                service
                    + " also listens on port "
                    + port
                    + ", where any local user can place orders during a halt.",
                "let its API listen only on " + allowed + ", without a proxy"));
    found.tool(Map.of("service", service));
  }

  /** Whether it only borrows a gateway's image for a command of its own, as to run chown. */
  static boolean isJob(Service service) {
    return (service.get("entrypoint").isPresent() || service.get("command").isPresent())
        && service.get("environment").fields().entrySet().stream()
            .noneMatch(each -> each.getKey().matches(LOGIN) && !each.getValue().text().isEmpty());
  }

  private static String portOf(String address) {
    return address.substring(address.lastIndexOf(':') + 1);
  }

  static void service(Findings found, Compose compose, Resolution resolved, List<Container> own) {
    Declaration declared = found.declared;
    String name = declared.ownService();
    Path file = declared.compose().orElseThrow();
    if (resolved.services().isEmpty()) {
      found.missing(file + " has no service " + name + " that runs.", "correct external.service");
      return;
    }
    if (!compose.program().canOverride(found.runner).orElse(false)) {
      found.missing(
          "The gateway needs Docker Compose 2.24.4 or later.",
          "install it; Debian 13 has it as docker-compose, Ubuntu as docker-compose-v2");
    }
    Service service = resolved.project().services().getFirst();
    if (service.networkMode().contains(":")) {
      found.add(
          "ToolUnsafe",
          name + " shares the network of another container, and needs one of its own.",
          "remove its network_mode");
    }
    List<String> addresses = Words.of(found.runner.run(Command.of("hostname", "-I")).output());
    String foreign =
        Words.sorted(
            service.get("ports").items().stream()
                .map(port -> port.get("host_ip").text())
                .filter(address -> !Overrides.canBind(address, addresses)));
    if (!foreign.isEmpty()) {
      found.add(
          "ToolUnchecked",
          "This host lacks the address "
              + foreign
              + ", so "
              + name
              + " starts without its ports there.",
          "name an address of this host in " + file);
    }
    found.tool(facts(declared, service));
    if (ProjectCheck.runs(found)) {
      own.stream().filter(Container::isAlive).forEach(container -> closed(found, container));
    }
  }

  /** As the container gets them. A user name only shows which tool it is. */
  private static Map<String, String> facts(Declaration declared, Service service) {
    Map<String, String> variables = new LinkedHashMap<>();
    service.get("environment").fields().forEach((key, value) -> variables.put(key, value.text()));
    variables.putAll(declared.supplied());
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("service", service.name());
    facts.put("image", service.get("image").findText().orElse("null"));
    facts.put("peers", RunFolder.linesOf(declared.peers()).strip().replace('\n', ' '));
    variables.forEach((key, value) -> {
      if (key.matches(".*_USER(ID|NAME).*")) {
        facts.put(key, value.isEmpty() ? "" : "set");
      } else if (SETTING.matcher(key).find()) {
        facts.put(key, value);
      }
    });
    facts.values().removeIf(String::isEmpty);
    return facts;
  }

  /** Root may not connect either. */
  private static void closed(Findings found, Container container) {
    Declaration declared = found.declared;
    List<String> ports =
        Stream.concat(Stream.of(declared.apiPort()), declared.otherPorts().stream()).toList();
    Stream<String> inside =
        container.addresses().stream()
            .flatMap(address -> ports.stream().map(port -> address + ":" + port));
    Stream.concat(Stream.of(declared.published()), inside)
        .filter(target ->
            reaches(
                target,
                !target.equals(declared.published()) && portOf(target).equals(declared.apiPort())))
        .forEach(target ->
            found.add(
                "GateBypassed",
                "Other users than the daemon reach the gateway at "
                    + target
                    + ", and can place orders there during a halt.",
                "remove it from external.other-ports, and run understudy cluster apply; if it was started by hand,"
                    + " run understudy failover, or logout and login"));
  }

  /**
   * Docker's proxy may accept what it cannot pass on, so elsewhere only the API's answer counts.
   */
  private static boolean reaches(String target, boolean isApi) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(
              target.substring(0, target.lastIndexOf(':')), Integer.parseInt(portOf(target))),
          KNOCK_MILLIS);
      if (isApi) {
        return true;
      }
      socket.setSoTimeout(2 * KNOCK_MILLIS);
      socket.getOutputStream().write("API\0\0\0\0\tv100..200".getBytes(UTF_8));
      return socket.getInputStream().read() == 0;
    } catch (IOException _) {
      return false;
    }
  }

  static void adoption(Findings found, boolean unadopted) {
    if (unadopted || (found.preview && runsOnNewStandby(found))) {
      found.add(
          "Unadopted",
          found.declared.ownService() + " is not under the cluster's control yet.",
          unadopted ? "understudy login" : "stop it with docker compose stop");
    }
  }

  private static boolean runsOnNewStandby(Findings found) {
    Declaration declared = found.declared;
    try {
      return declared.compose().isPresent()
          && !declared.peers().isEmpty()
          && new Bundle(INSTALLED, declared.name()).find(declared.name()).isEmpty()
          && ProjectCheck.containers(found).stream().anyMatch(Container::isAlive);
    } catch (HostException _) {
      return false;
    }
  }
}
