package io.understudy.controller.apply;

import java.nio.file.Path;

/** For tests whose scripts run root's agent. */
public final class Checkout {
  private Checkout() {}

  /**
   * A line of the shell after which the agent is this checkout's, and finds no Docker's socket.
   *
   * @param folder the test's own
   */
  public static String exports(Path folder) {
    return "export UNDERSTUDY_HOME=%s JAVA_HOME=%s DOCKER_HOST=%s\n"
        .formatted(
            Shell.quote(Path.of("../..").toAbsolutePath().normalize().toString()),
            Shell.quote(System.getProperty("java.home")),
            Shell.quote("unix://" + folder.resolve("no-docker.sock")));
  }
}
