package io.understudy.node.driver.ibgateway;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.program.ChildProgram;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.DriverException;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An X server without a screen, for one program; only a process that can read its key may connect.
 */
final class Display {
  private static final Duration START_MAX = Duration.ofSeconds(10);
  private static final String PROTOCOL = "MIT-MAGIC-COOKIE-1";
  private static final int KEY_LENGTH = 16;

  /** The entry is for every address; an empty number is for every display. */
  private static final int ANY_ADDRESS = 0xffff;

  private final ChildProgram server;
  private final String number;

  private Display(ChildProgram server, String number) {
    this.server = server;
    this.number = number;
  }

  /** Starts the server on the first display that is free. */
  static Display start(Path program, GatewayFolder folder, String gateway) throws DriverException {
    CompletableFuture<String> number = new CompletableFuture<>();
    ChildProgram server;
    try {
      writeKey(folder.displayKey());
      server =
          ChildProgram.start(
              "display-output-" + gateway,
              ImmutableList.of(
                  program.toString(),
                  "-displayfd",
                  "1",
                  "-screen",
                  "0",
                  "1024x768x24",
                  "-nolisten",
                  "tcp",
                  "-auth",
                  folder.displayKey().toString()),
              ImmutableMap.of(),
              folder.base(),
              line -> {
                if (!line.isEmpty() && CharMatcher.inRange('0', '9').matchesAllOf(line)) {
                  number.complete(line);
                }
              });
    } catch (IOException e) {
      throw DriverException.permanentError(
          "The display for IB Gateway could not be started with "
              + program
              + ": install the package xvfb, or correct ib-gateway.display",
          e);
    }
    try {
      return new Display(server, number.get(START_MAX.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException | ExecutionException | InterruptedException e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      server.kill();
      throw DriverException.transientError(
          "The display for IB Gateway did not start within "
              + START_MAX.toSeconds()
              + " s"
              + server.lastWords(),
          e);
    }
  }

  /** What a program needs to show its windows here. */
  ImmutableMap<String, String> environment(GatewayFolder folder) {
    return ImmutableMap.of("DISPLAY", ":" + number, "XAUTHORITY", folder.displayKey().toString());
  }

  boolean end(Duration grace, Countdown deadline) {
    return server.end(grace, deadline);
  }

  private static void writeKey(Path file) throws IOException {
    byte[] key = new byte[KEY_LENGTH];
    new SecureRandom().nextBytes(key);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream entry = new DataOutputStream(bytes);
    entry.writeShort(ANY_ADDRESS);
    entry.writeShort(0);
    entry.writeShort(0);
    entry.writeShort(PROTOCOL.length());
    entry.write(PROTOCOL.getBytes(StandardCharsets.US_ASCII));
    entry.writeShort(key.length);
    entry.write(key);
    Files.write(PrivateFiles.create(file), bytes.toByteArray());
  }
}
