package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.program.ChildProgram;
import io.understudy.node.program.Countdown;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Java that runs the program, and the options that depend on its version.
 *
 * @param version 8 for "1.8.0"
 */
record GatewayJava(Path program, int version) {
  private static final int MODULES_SINCE = 9;
  private static final int UNIX_SOCKETS_SINCE = 16;
  private static final int NATIVE_ACCESS_SINCE = 17;

  /** The Java version that came with IB Gateway up to version 10.47. */
  private static final int USUAL = 17;

  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  /** Its last line may still be unread when the process has ended. */
  private static final Duration OUTPUT_MAX = Duration.ofSeconds(1);

  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final Pattern VERSION = Pattern.compile("version \"(?:1\\.)?(\\d{1,4})");

  /** What the program needs of Java since version 17; older installations do not declare it. */
  private static final ImmutableList<String> MODULES =
      ImmutableList.of(
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
          "--add-exports=java.base/sun.util=ALL-UNNAMED",
          "--add-exports=java.desktop/com.sun.java.swing.plaf.motif=ALL-UNNAMED",
          "--add-opens=java.desktop/java.awt=ALL-UNNAMED",
          "--add-opens=java.desktop/java.awt.dnd=ALL-UNNAMED",
          "--add-opens=java.desktop/javax.swing=ALL-UNNAMED",
          "--add-opens=java.desktop/javax.swing.event=ALL-UNNAMED",
          "--add-opens=java.desktop/javax.swing.plaf.basic=ALL-UNNAMED",
          "--add-opens=java.desktop/javax.swing.table=ALL-UNNAMED",
          "--add-opens=java.desktop/sun.awt=ALL-UNNAMED",
          "--add-exports=java.desktop/sun.awt.X11=ALL-UNNAMED",
          "--add-exports=java.desktop/sun.swing=ALL-UNNAMED",
          "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

  /**
   * Asks that Java for its version, which takes milliseconds and starts no JVM. If it does not
   * answer, the usual version is assumed: the start of the program then shows what is wrong with
   * it.
   *
   * @param isAborted ends the wait
   */
  static GatewayJava ask(Path program, Path directory, BooleanSupplier isAborted) {
    CompletableFuture<Integer> version = new CompletableFuture<>();
    ChildProgram asked;
    try {
      asked =
          ChildProgram.start(
              "gateway-java-version",
              ImmutableList.of(program.toString(), "-fullversion"),
              ImmutableMap.of(),
              directory,
              line -> {
                Matcher found = VERSION.matcher(line);
                if (found.find()) {
                  version.complete(Integer.valueOf(found.group(1)));
                }
              });
    } catch (IOException _) {
      return new GatewayJava(program, USUAL);
    }
    await(() -> version.isDone() || isAborted.getAsBoolean() || !asked.isAlive(), ANSWER_MAX);
    await(() -> version.isDone() || isAborted.getAsBoolean(), OUTPUT_MAX);
    asked.kill();
    return new GatewayJava(program, version.getNow(USUAL));
  }

  private static void await(BooleanSupplier condition, Duration most) {
    Countdown deadline = Countdown.of(most);
    while (!condition.getAsBoolean()) {
      if (deadline.isOver() || !deadline.pause(PAUSE)) {
        return;
      }
    }
  }

  /**
   * What program and agent need in this version. Java 8 refuses to start with options of later
   * ones.
   */
  ImmutableList<String> options() {
    ImmutableList.Builder<String> options = ImmutableList.builder();
    if (version >= MODULES_SINCE) {
      options.addAll(MODULES);
    }
    if (version < UNIX_SOCKETS_SINCE) {
      options.add(
          "-Dunderstudy.agent.bridge=" + Path.of(System.getProperty("java.home"), "bin", "java"));
    }
    return options.build();
  }

  /** Whether it starts with this option of an installation that came with a newer Java. */
  boolean takes(String option) {
    return version
        >= (option.startsWith("--enable-native-access")
            ? NATIVE_ACCESS_SINCE
            : option.startsWith("--") ? MODULES_SINCE : 0);
  }

  /**
   * Support for screen readers was reported to stop logins permanently. Java 11 takes an empty list
   * for the name of a class, and does not start; a comma is a list without names.
   */
  String withoutScreenReaders() {
    return "-Djavax.accessibility.assistive_technologies=" + (version < USUAL ? "," : "");
  }

  /** The program's memory holds the password, so it is not written to the disk. */
  ImmutableList<String> withoutDumps() {
    return version >= MODULES_SINCE
        ? ImmutableList.of("-XX:-HeapDumpOnOutOfMemoryError", "-XX:-CreateCoredumpOnCrash")
        : ImmutableList.of("-XX:-HeapDumpOnOutOfMemoryError");
  }
}
