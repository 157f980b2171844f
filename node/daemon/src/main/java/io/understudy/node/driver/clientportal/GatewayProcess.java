package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.program.ChildProgram;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * The gateway program as our child: java started directly, because its script would leave the JVM
 * behind when killed.
 */
final class GatewayProcess {
  private static final String MAIN_CLASS = "ibgroup.web.core.clientportal.gw.GatewayStart";

  private GatewayProcess() {}

  /** Starts the program in its prepared directory and records its pid. Does not wait for it. */
  static ChildProgram start(
      ClientPortalSettings settings, RunDirectory directory, Consumer<String> output)
      throws DriverException {
    ChildProgram started;
    try {
      started =
          ChildProgram.start(
              "gateway-output-" + settings.gateway(),
              command(settings, directory),
              ImmutableMap.of(),
              directory.run(),
              output);
    } catch (IOException e) {
      throw DriverException.permanentError(
          "The gateway program could not be started with "
              + settings.program().java()
              + ": correct client-portal.java",
          e);
    }
    try {
      started.record(directory.pidFile());
    } catch (IOException e) {
      started.kill();
      throw DriverException.transientError(
          "The gateway's pid file " + directory.pidFile() + " cannot be written", e);
    }
    return started;
  }

  private static ImmutableList<String> command(
      ClientPortalSettings settings, RunDirectory directory) {
    return ImmutableList.<String>builder()
        .add(settings.program().java().toString())
        .addAll(settings.program().javaOptions())
        .add("-server")
        .add("-Dvertx.disableDnsResolver=true")
        .add("-Djava.net.preferIPv4Stack=true")
        .add(
            "-Dvertx.logger-delegate-factory-class-name="
                + "io.vertx.core.logging.SLF4JLogDelegateFactory")
        .add(OwnProcesses.marker(directory.base()))
        .add("-classpath", "root:" + RunDirectory.PROGRAM_JAR + ":build/lib/runtime/*")
        .add(MAIN_CLASS)
        .add("--conf", "../root/conf.yaml")
        .build();
  }
}
