package io.understudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The agent in a program of the test's, with the test as its daemon. */
final class AgentRun implements AutoCloseable {
  private static final Path XVFB = Path.of("/usr/bin/Xvfb");
  static final long PATIENCE_SECONDS = 30;

  private static boolean compiled;

  private final Process display;
  private final ServerSocketChannel server;
  private final BlockingQueue<String> output = new LinkedBlockingQueue<>();
  private final BlockingQueue<List<String>> messages = new LinkedBlockingQueue<>();
  private final List<List<String>> seen = new ArrayList<>();
  private final long epoch;
  private final Process program;
  private final SocketChannel agent;
  private final Thread reading;
  private volatile long leaseMillis;
  private int requests;

  /**
   * @param epoch under which the node leads at first; 0 for a standby
   * @param options of Java
   */
  AgentRun(Path directory, Path java, String scenario, long epoch, String... options)
      throws IOException {
    assumeTrue(
        Files.isExecutable(XVFB), "the agent needs a display: install the package xvfb for this");
    this.epoch = epoch;
    leaseMillis = epoch == 0 ? 0 : 10_000;
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    display =
        new ProcessBuilder(
                XVFB.toString(),
                "-displayfd",
                "1",
                "-screen",
                "0",
                "1024x768x24",
                "-nolisten",
                "tcp")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String number = new BufferedReader(reader(display.getInputStream())).readLine();
    Path socket = directory.resolve("agent.socket");
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    program = start(directory, java, scenario, socket, number, options);
    collect(program.getInputStream(), output::add);
    agent = accept();
    reading = collect(Channels.newInputStream(agent), this::take);
  }

  private SocketChannel accept() throws IOException {
    server.configureBlocking(false);
    try (Selector selector = Selector.open()) {
      server.register(selector, SelectionKey.OP_ACCEPT);
      selector.select(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
    }
    SocketChannel accepted = server.accept();
    if (accepted == null) {
      program.destroyForcibly();
      display.destroy();
      server.close();
      return fail("The agent did not connect; the program said " + output);
    }
    return accepted;
  }

  static Process start(
      Path directory, Path java, String scenario, Path socket, String display, String... options)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            java.toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-javaagent:" + jar(directory) + "=" + socket,
            "-cp",
            played().toString(),
            "io.understudy.agent.PlayedProgram",
            scenario);
    builder.command().addAll(1, List.of(options));
    builder.environment().put("DISPLAY", ":" + display);
    return builder.redirectErrorStream(true).start();
  }

  /** The program's classes for Java 8; the build compiles the tests for a newer one. */
  private static synchronized Path played() {
    Path classes = location(PlayedProgram.class).resolveSibling("played-classes");
    if (!compiled) {
      String sources = "src/test/java/io/understudy/agent/";
      int status =
          ToolProvider.getSystemJavaCompiler()
              .run(
                  null,
                  null,
                  null,
                  "--release",
                  "8",
                  "-Xlint:-options",
                  "-proc:none",
                  "-d",
                  classes.toString(),
                  sources + "PlayedProgram.java",
                  sources + "KnownWindows.java");
      assertThat(status).as("the played program compiles for Java 8").isZero();
      compiled = true;
    }
    return classes;
  }

  static Path location(Class<?> type) {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().getPath());
  }

  /** As the build packs it. */
  static Path jar(Path directory) throws IOException {
    Path classes = location(GatewayAgent.class);
    if (Files.isRegularFile(classes)) {
      return classes;
    }
    Path jar = directory.resolve("agent.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", GatewayAgent.class.getName());
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        Files.copy(file, out);
      }
    }
    return jar;
  }

  private static InputStreamReader reader(InputStream stream) {
    return new InputStreamReader(stream, StandardCharsets.UTF_8);
  }

  private static Thread collect(InputStream stream, java.util.function.Consumer<String> taker) {
    Thread thread =
        new Thread(() -> {
          try (BufferedReader lines = new BufferedReader(reader(stream))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
              taker.accept(line);
            }
          } catch (IOException e) {
            // The program has ended.
          }
        });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private void take(String line) {
    List<String> fields = List.of(line.split("\t", -1));
    if (!fields.get(0).equals("renew")) {
      messages.add(fields);
    } else if (leaseMillis >= 0) {
      tell("lease", fields.get(1), epoch, leaseMillis, leaseMillis == 0 ? 0 : leaseMillis + 2_000);
    }
  }

  /** The daemon goes on, and renews no more. */
  void stopRenewing() {
    leaseMillis = -1;
  }

  /** The daemon has died. */
  void disconnect() throws IOException {
    agent.close();
  }

  synchronized void tell(Object... fields) {
    StringBuilder line = new StringBuilder();
    for (Object field : fields) {
      line.append(line.length() == 0 ? "" : "\t").append(field);
    }
    ByteBuffer bytes =
        ByteBuffer.wrap(line.append('\n').toString().getBytes(StandardCharsets.UTF_8));
    try {
      while (bytes.hasRemaining()) {
        agent.write(bytes);
      }
    } catch (IOException e) {
      // The agent has gone, which the test sees by other means.
    }
  }

  /** Asks for something, and returns "done" or "refused" with what follows. */
  List<String> ask(String what, Object... rest) {
    String request = String.valueOf(++requests);
    List<Object> fields = new ArrayList<>(List.of(what, request));
    fields.addAll(List.of(rest));
    tell(fields.toArray());
    List<String> answer =
        await(
            "the answer to " + what,
            fieldsOf ->
                (fieldsOf.get(0).equals("done") || fieldsOf.get(0).equals("refused"))
                    && fieldsOf.get(1).equals(request));
    return List.of(answer.get(0), answer.get(2));
  }

  List<String> awaitWindow(String kind) {
    return await(
        "a window " + kind, fields -> fields.get(0).equals("window") && fields.get(2).equals(kind));
  }

  List<String> await(String what, Predicate<List<String>> wanted) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    try {
      while (System.nanoTime() < end) {
        List<String> next = messages.poll(1, TimeUnit.SECONDS);
        if (next != null) {
          seen.add(next);
          if (wanted.test(next)) {
            return next;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return fail(
        "The agent did not send " + what + ", but " + seen + "; the program said " + output);
  }

  /** Everything that the agent has sent. */
  List<List<String>> seen() {
    messages.drainTo(seen);
    return seen;
  }

  String awaitOutput() throws InterruptedException {
    String line = output.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    return line == null ? fail("The program did nothing; the agent sent " + seen()) : line;
  }

  List<String> outputs() {
    return List.copyOf(output);
  }

  long pid() {
    return program.pid();
  }

  /** The processes that the agent has started. */
  List<ProcessHandle> children() {
    return program.children().toList();
  }

  /** The program dies without a word. */
  void kill() {
    program.toHandle().destroyForcibly();
  }

  void awaitEndOfConnection() throws InterruptedException {
    reading.join(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
    assertThat(reading.isAlive()).as("the connection is still open").isFalse();
  }

  int awaitExit() throws InterruptedException {
    if (!program.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
      fail("The program still runs; the agent sent " + seen());
    }
    return program.exitValue();
  }

  @Override
  public void close() throws IOException {
    program.destroyForcibly();
    display.destroy();
    agent.close();
    server.close();
    try {
      program.waitFor();
      display.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
