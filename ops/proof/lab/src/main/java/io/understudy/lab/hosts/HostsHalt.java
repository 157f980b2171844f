package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.hosts.EveryDriver.Gateway;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.SingleOrders;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The story of a halt on a machine with several users. It uses the stranger, which belongs to no
 * cluster, and removes its installation in the end.
 */
final class HostsHalt {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration ARRIVAL_LIMIT = Duration.ofSeconds(30);
  private static final String PROGRAM = "/opt/trading";
  private static final String LOOPBACK = "127.0.0.1";
  private static final String TRADER = "trader";

  /** Above the id of the daemon's own client. */
  private static final int FIRST_NUMBER = 7000;

  private final HostsWorld world;
  private final DebianHost host;
  private final Operator operator;
  private final List<Order> forbidden = new ArrayList<>();
  private final StringBuilder answers = new StringBuilder();
  private int numbers = FIRST_NUMBER;

  private record Order(Gateway gateway, String address, int port, String number) {
    Stream<String> arguments() {
      return Stream.of(gateway.api(), address, Integer.toString(port), number);
    }
  }

  private HostsHalt(HostsScene scene) {
    this.world = scene.world().forCluster("every-driver");
    this.host = world.stranger();
    this.operator = scene.operatorOn(host);
  }

  static String holds(HostsScene scene) {
    HostsHalt story = new HostsHalt(scene);
    EveryDriver.install(story.world, story.host);
    try {
      story.tell();
    } finally {
      var _ = HostsInstall.script(story.host, "uninstall.sh", "--purge");
    }
    String tables = story.host.shell("nft list tables");
    if (!tables.isEmpty()) {
      throw new LabException("uninstall.sh left: " + tables);
    }
    scene.judge();
    return "none of %d orders arrived".formatted(story.forbidden.size());
  }

  private void tell() {
    installTradingProgram();
    var _ = operator.waits(LIMIT, "An election", view -> view.leader().isPresent());
    command("login");
    awaitService();
    HostsDoctor.expectHealth(host);

    command("halt");
    expectOnlyReads(EveryDriver.IB_GATEWAY, SingleOrders.REFUSAL);
    expectOnlyReads(EveryDriver.WEB_API, "HTTP/1.1 403");
    if (reads(EveryDriver.PORTAL)) {
      throw new LabException("A gateway without on-halt answers a read during a halt");
    }
    for (String user : ImmutableList.of("nobody", TRADER, "root")) {
      tryEveryPort(user);
    }
    // Only the rules stop these orders: the programs take them from the daemon's user.
    expectArrival(
        "understudy",
        Stream.of(EveryDriver.IB_GATEWAY, EveryDriver.PORTAL)
            .map(gateway -> order(gateway, LOOPBACK, gateway.programPort()))
            .toList());
    var _ = HostsInstall.script(host, "install.sh", "--firewall", "none");
    host.shell(
        "nft flush ruleset; until nft list table inet understudy_gate; do sleep 0.1; done 2>&1");
    tryEveryPort(TRADER);

    command("unhalt");
    awaitService();
    expectArrival(
        TRADER,
        EveryDriver.GATEWAYS.stream()
            .map(gateway -> order(gateway, LOOPBACK, gateway.relayPort()))
            .toList());
    // Asked last, so that an order that was only held back counts too.
    List<Order> arrived = forbidden.stream().filter(this::arrived).toList();
    if (!arrived.isEmpty()) {
      throw new LabException("Orders of the halt arrived: %s\n%s".formatted(arrived, answers));
    }
  }

  private void command(String verb) {
    for (Gateway gateway : EveryDriver.GATEWAYS) {
      var _ =
          operator.types(0, LIMIT, "--gateway", gateway.name(), verb, "--reason", "lab", "--yes");
    }
  }

  private void awaitService() {
    if (!Waiting.until(
        LIMIT,
        Duration.ofSeconds(2),
        () -> operator.typesAnyhow(LIMIT, "status").exitCode() == 0)) {
      var _ = operator.status(0);
    }
  }

  private void expectOnlyReads(Gateway gateway, String refusal) {
    if (!Waiting.until(ARRIVAL_LIMIT, () -> reads(gateway))) {
      throw new LabException("%s answers no read:\n%s".formatted(gateway.name(), answers));
    }
    Order order = order(gateway, LOOPBACK, gateway.relayPort());
    forbidden.add(order);
    String answer = run(TRADER, order.arguments());
    if (!answer.contains(refusal)) {
      throw new LabException(gateway.name() + " did not refuse an order: " + answer);
    }
  }

  private boolean reads(Gateway gateway) {
    numbers++;
    String port = Integer.toString(gateway.relayPort());
    Stream<String> read =
        Stream.of(gateway.api() + "-read", LOOPBACK, port, Integer.toString(numbers));
    return run(TRADER, read).contains(SingleOrders.READ);
  }

  private void tryEveryPort(String user) {
    String tunnel = world.manifest(host.id()).path("address").asText();
    List<Order> orders = new ArrayList<>();
    for (Gateway gateway : EveryDriver.GATEWAYS) {
      for (String address : ImmutableList.of(LOOPBACK, "::1", tunnel, host.publicAddress())) {
        orders.add(order(gateway, address, gateway.relayPort()));
        orders.add(order(gateway, address, gateway.programPort()));
      }
    }
    forbidden.addAll(orders);
    send(user, orders);
  }

  private void expectArrival(String user, List<Order> orders) {
    send(user, orders);
    if (!Waiting.until(ARRIVAL_LIMIT, () -> orders.stream().allMatch(this::arrived))) {
      throw new LabException("Not all of %s arrived:\n%s".formatted(orders, answers));
    }
  }

  private Order order(Gateway gateway, String address, int port) {
    numbers++;
    return new Order(gateway, address, port, Integer.toString(numbers));
  }

  private boolean arrived(Order order) {
    return world.broker().orders(order.gateway().user()).containsKey(order.number());
  }

  private void send(String user, List<Order> orders) {
    var _ = run(user, orders.stream().flatMap(Order::arguments));
  }

  private String run(String user, Stream<String> arguments) {
    Stream<String> program =
        Stream.of(
            "runuser",
            "--user=" + user,
            "--",
            "/opt/understudy/runtime/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            PROGRAM,
            SingleOrders.class.getName(),
            LabCluster.ACCOUNT);
    String printed = host.says(Stream.concat(program, arguments).toArray(String[]::new));
    answers.append("%s:\n%s\n".formatted(user, printed));
    return printed;
  }

  private void installTradingProgram() {
    for (Class<?> part : SingleOrders.CLASSES) {
      String name = "/" + part.getName().replace('.', '/') + ".class";
      Path file = host.disk(PROGRAM + name);
      try (InputStream bytes = part.getResourceAsStream(name)) {
        Files.createDirectories(file.getParent());
        var _ = Files.write(file, bytes.readAllBytes());
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot write " + file, e);
      }
    }
    host.shell("chmod -R a+rX %s; useradd %s".formatted(PROGRAM, TRADER));
  }
}
