package io.understudy.controller;

import io.understudy.controller.client.Credentials;
import io.understudy.controller.client.CurveTables;
import io.understudy.controller.client.TlsChannels;
import io.understudy.controller.output.SystemTerminal;
import io.understudy.controller.verb.Environment;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Starts the command line. */
public final class Main {
  /** A strong reference, because a collected logger loses its level. */
  private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

  private Main() {}

  /** Ends the process with the exit code of the verb. */
  public static void main(String[] arguments) {
    CurveTables.prepare();
    configureJava();
    int exitCode = Commands.execute(system(), arguments);
    System.out.flush();
    System.exit(exitCode);
  }

  static void configureJava() {
    GRPC_LOGGER.setLevel(Level.OFF);
    // Only the authority of the context is ever trusted. okhttp would load those of the JDK to find
    // out what its TLS can do, which takes a tenth of the whole call.
    System.setProperty("javax.net.ssl.trustStore", "NONE");
    // Every server of TLS 1.3 has this group. Java would make a key for a second one as well.
    System.setProperty("jdk.tls.namedGroups", "secp256r1");
  }

  static Environment system() {
    return system(System.getenv());
  }

  /**
   * @param variables the process environment
   */
  static Environment system(Map<String, String> variables) {
    // Digits and letter case do not depend on the user's language.
    Locale.setDefault(Locale.ROOT);
    InstantSource clock = InstantSource.system();
    return new Environment(
        variables,
        Path.of(System.getProperty("user.home")),
        System.out,
        System.err,
        new SystemTerminal(System.getProperties()),
        clock,
        ZoneId.systemDefault(),
        context -> new TlsChannels(Credentials.read(context, clock)),
        Thread::sleep,
        Main::onInterrupt,
        new HashSet<>());
  }

  private static Environment.Registration onInterrupt(Runnable message) {
    Thread hook = new Thread(message, "interrupt-message");
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The program is already ending, in another of these actions.
      return () -> {};
    }
    return () -> {
      try {
        var _ = Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException e) {
        // It is already running.
      }
    };
  }
}
