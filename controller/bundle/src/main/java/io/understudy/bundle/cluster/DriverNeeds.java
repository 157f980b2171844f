package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.gateway.Engine;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import io.understudy.settings.gateway.Key;
import io.understudy.settings.gateway.SecondFactor;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the driver of a gateway needs on every node. Units, packages, {@code install.sh} and the
 * doctor follow from it. Secrets are in {@link GatewayCredential}.
 *
 * @param directory where IBKR's program is installed; empty for a driver without one
 * @param parts files and directories below it that the daemon needs to start the program
 * @param source how an operator installs it, because only IBKR may distribute it
 * @param programs that the daemon runs besides it
 * @param memoryMax MiB that the program and its helpers may use together
 * @param loginMemory MiB that have to be available for a login; 0 when a login needs none
 * @param tasksMax threads and processes that they may have together
 */
@Immutable
public record DriverNeeds(
    String directory,
    ImmutableList<String> parts,
    String source,
    ImmutableList<Program> programs,
    int memoryMax,
    int loginMemory,
    int tasksMax) {
  /** MiB of IBKR's Client Portal Gateway with its default heap, and of Chromium. */
  private static final int PORTAL_MEMORY = 232;

  private static final int CHROMIUM_MEMORY = 600;

  private static final String DOWNLOADS = "https://download2.interactivebrokers.com/";
  private static final Pattern HEAP = Pattern.compile("-Xmx([0-9]{1,13})([kKmMgG]?)");
  private static final long MIB = 1 << 20;

  /** MiB; a larger heap is a mistake, and would overflow the sums. */
  private static final long HEAP_MAX = 1 << 20;

  /** Its package depends on the X libraries and the font that Java needs to show windows. */
  private static final Program WINDOWS = new Program("/usr/bin/xdpyinfo", "x11-utils");

  /** Only {@code understudy gateway view} needs it. */
  public static final Program VNC_SERVER = new Program("/usr/bin/x11vnc", "x11vnc");

  /** Its package depends on the libraries that the Chromium within IB Gateway needs. */
  private static final Program BROWSER = new Program("/usr/bin/chromium", "chromium");

  /**
   * The daemon itself serves trading programs, with what it keeps of their requests and answers.
   */
  private static final DriverNeeds WEB_API =
      new DriverNeeds("", ImmutableList.of(), "", ImmutableList.of(), 96, 0, 32);

  /**
   * A program on the nodes.
   *
   * @param debianPackage that has it; empty for one that the operator installs
   */
  @Immutable
  public record Program(String path, String debianPackage) {}

  public static DriverNeeds of(Gateway gateway) {
    GatewayValues values = gateway.values();
    return switch (gateway.driver()) {
      case CLIENT_PORTAL ->
          clientPortal(
                  values.get(GatewayKeys.PORTAL_PROGRAM),
                  values.get(GatewayKeys.BROWSER_ENGINE) == Engine.CHROMIUM,
                  values::get)
              .withJava(values, GatewayKeys.PORTAL_JAVA, GatewayKeys.PORTAL_JAVA_OPTIONS);
      case IB_GATEWAY ->
          ibGateway(
                  values.get(GatewayKeys.IB_PROGRAM),
                  program(GatewayKeys.IB_DISPLAY, values::get, "xvfb"),
                  gateway.secondFactor() == SecondFactor.PASSKEY)
              .withJava(values, GatewayKeys.IB_JAVA, GatewayKeys.IB_JAVA_OPTIONS);
      case WEB_API -> WEB_API;
      case EXTERNAL -> new DriverNeeds("", ImmutableList.of(), "", ImmutableList.of(), 0, 0, 32);
    };
  }

  /** Debian's package has the program only at the key's default path. */
  private static Program program(
      Key<String> key, Function<Key<String>, String> paths, String debianPackage) {
    String path = paths.apply(key);
    return new Program(path, path.equals(key.standard()) ? debianPackage : "");
  }

  /** With the operator's own Java, and memory for a heap that is larger than the default. */
  private DriverNeeds withJava(
      GatewayValues values, Key<String> java, Key<ImmutableList<String>> options) {
    ImmutableList.Builder<Program> all = ImmutableList.<Program>builder().addAll(programs);
    values.chosen(java).ifPresent(path -> all.add(new Program(path, "")));
    int more = Math.max(0, heap(values.get(options)) - heap(options.standard()));
    return new DriverNeeds(
        directory, parts, source, all.build(), memoryMax + more, loginMemory, tasksMax);
  }

  /** MiB of the last -Xmx, which is the one that Java uses; 0 if there is none. */
  private static int heap(ImmutableList<String> options) {
    for (String option : options.reverse()) {
      Matcher size = HEAP.matcher(option);
      if (size.matches()) {
        long count = Long.parseLong(size.group(1));
        long mib =
            switch (size.group(2)) {
              case "g", "G" -> count * 1024;
              case "m", "M" -> count;
              case "k", "K" -> count / 1024;
              default -> count / MIB;
            };
        return (int) Math.min(mib, HEAP_MAX);
      }
    }
    return 0;
  }

  public boolean hasProgram() {
    return !directory.isEmpty();
  }

  /**
   * IB Gateway, which has windows and therefore needs a display.
   *
   * @param passkey whether it starts its embedded browser
   */
  private static DriverNeeds ibGateway(String directory, Program display, boolean passkey) {
    return new DriverNeeds(
        directory,
        ImmutableList.of("jars"),
        "download "
            + DOWNLOADS
            + "installers/ibgateway/stable-standalone/ibgateway-stable-standalone-linux-x64.sh"
            + " (on arm64: -linux-arm.sh) and run it with -q -dir "
            + directory
            + ", then mv "
            + directory
            + "/ibgateway "
            + directory
            + "/ibgateway.disabled",
        passkey
            ? ImmutableList.of(display, WINDOWS, VNC_SERVER, BROWSER)
            : ImmutableList.of(display, WINDOWS, VNC_SERVER),
        1536 + (passkey ? CHROMIUM_MEMORY : 0),
        passkey ? CHROMIUM_MEMORY : 0,
        passkey ? 1024 : 512);
  }

  /**
   * The Client Portal Gateway.
   *
   * @param chromium whether that fills in the login page, and not the browser within the daemon
   * @param paths of Chromium's programs
   */
  private static DriverNeeds clientPortal(
      String directory, boolean chromium, Function<Key<String>, String> paths) {
    return new DriverNeeds(
        directory,
        ImmutableList.of(
            "dist/ibgroup.web.core.iblink.router.clientportal.gw.jar",
            "build/lib/runtime",
            "root/conf.yaml"),
        "download " + DOWNLOADS + "portal/clientportal.gw.zip and unpack it to " + directory,
        chromium
            ? ImmutableList.of(
                program(GatewayKeys.BROWSER_BINARY, paths, "chromium"),
                program(GatewayKeys.BROWSER_DRIVER, paths, "chromium-driver"))
            : ImmutableList.of(),
        PORTAL_MEMORY + CHROMIUM_MEMORY,
        chromium ? CHROMIUM_MEMORY : 0,
        512);
  }
}
