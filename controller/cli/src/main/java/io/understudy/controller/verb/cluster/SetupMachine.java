package io.understudy.controller.verb.cluster;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import io.understudy.bundle.cluster.Subnet;
import io.understudy.controller.client.Failure;
import io.understudy.settings.gateway.Driver;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The machine that {@code setup} works on: what it is, and whether it can be a node.
 *
 * @param top its root folder
 * @param architecture as Java names it
 */
record SetupMachine(
    Path top, String architecture, boolean asRoot, Programs programs, Addresses addresses) {
  private static final Subnet CARRIER_NAT = Subnet.parse("100.64.0.0/10");
  private static final int NAME_MAX = 32;
  private static final long KIB_PER_GB = 1_000_000_000 / 1024;

  /** Runs programs on the user's terminal. */
  @FunctionalInterface
  interface Programs {
    /** Returns the exit status. The program gets these variables besides ours. */
    int run(List<String> command, Map<String, String> variables)
        throws IOException, InterruptedException;

    default int run(List<String> command) throws IOException, InterruptedException {
      return run(command, Map.of());
    }
  }

  /** Lists the addresses of the network interfaces that are up. */
  @FunctionalInterface
  interface Addresses {
    List<InetAddress> list() throws IOException;
  }

  static SetupMachine local() {
    return new SetupMachine(
        Path.of("/"),
        System.getProperty("os.arch"),
        "root".equals(System.getProperty("user.name")),
        SetupMachine::onTerminal,
        SetupMachine::ownAddresses);
  }

  private static int onTerminal(List<String> command, Map<String, String> variables)
      throws IOException, InterruptedException {
    ProcessBuilder program = new ProcessBuilder(command).inheritIO();
    program.environment().putAll(variables);
    // install.sh then leaves out its line for each file, and what the doctor will say.
    program.environment().put("UNDERSTUDY_CALLER", "setup");
    return program.start().waitFor();
  }

  private static List<InetAddress> ownAddresses() throws IOException {
    List<InetAddress> addresses = new ArrayList<>();
    for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
      if (each.isUp()) {
        each.inetAddresses().forEach(addresses::add);
      }
    }
    return addresses;
  }

  /** An IPv4 address that the internet reaches. Behind a router, the machine knows none. */
  Optional<String> publicAddress() throws IOException {
    return addresses.list().stream()
        .filter(at -> at instanceof Inet4Address)
        .filter(
            at -> !at.isLoopbackAddress() && !at.isLinkLocalAddress() && !at.isSiteLocalAddress())
        .map(InetAddress::getHostAddress)
        .filter(at -> !CARRIER_NAT.hasHost(at))
        .findFirst();
  }

  boolean has(String path) {
    return Files.exists(top.resolve(path));
  }

  boolean installed() {
    return has("etc/understudy/host.json");
  }

  boolean arm() {
    return architecture.equals("aarch64");
  }

  String hostName() throws IOException {
    return Files.readString(top.resolve("proc/sys/kernel/hostname"))
        .strip()
        .replaceAll("\\..*", "");
  }

  /** The nearest name that the cluster file accepts for a host or an operator. */
  static String fitted(String name, String standard) {
    String plain =
        name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^[^a-z]+", "");
    String cut = plain.substring(0, Math.min(plain.length(), NAME_MAX)).replaceAll("-$", "");
    return cut.isEmpty() ? standard : cut;
  }

  Optional<Path> homeOf(String user) throws IOException {
    for (String line : Files.readAllLines(top.resolve("etc/passwd"))) {
      List<String> fields = Splitter.on(':').splitToList(line);
      if (fields.size() > 5 && fields.getFirst().equals(user)) {
        Path home = Path.of(fields.get(5));
        if (home.isAbsolute() && Files.isDirectory(home)) {
          return Optional.of(home);
        }
      }
    }
    return Optional.empty();
  }

  /** Refuses a machine that cannot be a node with any driver. */
  void requireNode() throws IOException {
    if (!asRoot) {
      throw Failure.usage("Setup installs services, so it needs root: `sudo understudy setup`.");
    }
    String system = system();
    if (!system.matches("(debian|ubuntu) .*") && !has("usr/bin/apt-get")) {
      throw Failure.usage(
          "This system, %s, has no apt-get. Use Debian or Ubuntu, or see docs/install/containers.md."
              .formatted(system));
    }
    if (!arm() && !architecture.equals("amd64")) {
      throw Failure.usage("This processor is " + architecture + "; a host needs amd64 or arm64.");
    }
    if (!has("run/systemd/system")) {
      throw Failure.usage(
          "systemd does not run here. For containers, see docs/install/containers.md.");
    }
  }

  /** Refuses a machine that cannot run this driver. */
  void requireFitFor(Driver driver) throws IOException {
    if (driver == Driver.CLIENT_PORTAL
        && system().startsWith("ubuntu")
        && !has("usr/bin/chromium")) {
      throw Failure.usage(
          "The driver client-portal needs Chromium, and Ubuntu's does not run in a service. Use"
              + " Debian, or --driver ib-gateway or web-api.");
    }
  }

  /** A note if the machine has less memory than is advised for this driver. */
  Optional<String> adviceFor(Driver driver) throws IOException {
    int gigabytes = driver == Driver.IB_GATEWAY ? 4 : 2;
    return Optional.ofNullable(Longs.tryParse(field("proc/meminfo", "MemTotal: *([0-9]+) kB")))
        // The kernel keeps a part of the nominal size for itself.
        .filter(kib -> kib < gigabytes * KIB_PER_GB * 3 / 4)
        .map(kib ->
            "note: this machine has %d MiB of memory; %d GB are advised for this driver"
                .formatted(kib / 1024, gigabytes));
  }

  /** Runs a program, which has to succeed. */
  void run(String failure, List<String> command) throws IOException, InterruptedException {
    run(failure, command, Map.of());
  }

  void run(String failure, List<String> command, Map<String, String> variables)
      throws IOException, InterruptedException {
    if (programs.run(command, variables) != 0) {
      throw Failure.usage(failure + " Then run `sudo understudy setup` again; it continues.");
    }
  }

  private String system() throws IOException {
    if (!has("etc/os-release")) {
      return "unknown";
    }
    return field("etc/os-release", "ID=\"?([^\"\n]*)\"?")
        + " "
        + field("etc/os-release", "VERSION_ID=\"?([^\"\n]*)\"?");
  }

  private String field(String file, String line) throws IOException {
    Matcher found =
        Pattern.compile("(?m)^" + line + "$").matcher(Files.readString(top.resolve(file)));
    return found.find() ? found.group(1) : "";
  }
}
