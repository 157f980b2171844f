package io.understudy.node.copier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Copies the engines' state for the daemon, which may not read it. Its arguments are root's files
 * about the engines. It answers the daemon on a socket for each, and other nodes on one port.
 */
public final class Copier {
  private static final int REQUEST_MAX = 512;
  private static final int CONNECTIONS_MAX = 32;
  private static final Duration AGAIN = Duration.ofMillis(500);

  private final List<Settings> engines;
  private final Map<String, Keeper> keepers = new HashMap<>();

  /** What a thread does. A failure ends only that. */
  interface Task {
    void run() throws IOException, InterruptedException;
  }

  private Copier(List<Settings> engines) {
    this.engines = engines;
  }

  public static void main(String[] arguments) {
    try {
      if (arguments.length == 2 && arguments[0].equals("--check")) {
        Findings.print(Settings.read(Path.of(arguments[1])));
        return;
      }
      if (arguments.length == 0 || arguments[0].startsWith("-")) {
        System.err.println("usage: understudy-copier FILE..., or --check FILE");
        System.exit(2);
      }
      List<Settings> engines = new ArrayList<>();
      for (String file : arguments) {
        engines.add(Settings.read(Path.of(file)));
      }
      // After a bug nothing is known, and systemd starts another.
      Thread.setDefaultUncaughtExceptionHandler((_, bug) -> {
        bug.printStackTrace();
        Runtime.getRuntime().halt(1);
      });
      new Copier(engines).listen();
    } catch (IOException e) {
      System.err.println("understudy-copier: " + Link.sentence(e));
      System.exit(1);
    }
  }

  private void listen() throws IOException {
    for (Settings engine : engines) {
      Path hidden = Path.of(engine.socket() + ".new");
      Files.deleteIfExists(hidden);
      ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      server.bind(UnixDomainSocketAddress.of(hidden));
      Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("rw-------"));
      Files.setAttribute(hidden, "unix:uid", Owners.NAMES.id("pwnam", engine.socketOwner(), 0));
      Files.move(hidden, engine.socket(), StandardCopyOption.ATOMIC_MOVE);
      Semaphore places = new Semaphore(CONNECTIONS_MAX);
      repeat(() -> {
        SocketChannel daemon = server.accept();
        serve(places, daemon, () -> answer(engine, daemon));
      });
    }
    Settings any = engines.getFirst();
    if (!any.nodes().isEmpty()) {
      Semaphore places = new Semaphore(CONNECTIONS_MAX);
      // The tunnel may come up later.
      repeat(() -> {
        try (ServerSocket server = new ServerSocket()) {
          server.bind(new InetSocketAddress(any.address(), any.port()));
          while (true) {
            Socket node = server.accept();
            serve(places, node, () -> feed(node));
          }
        }
      });
    }
  }

  /** Made when it is first needed, so that one damaged store keeps no other engine waiting. */
  private synchronized Keeper keeper(Settings engine) throws IOException {
    Keeper keeper = keepers.get(engine.gateway());
    if (keeper == null) {
      keeper = new Keeper(engine);
      keepers.put(engine.gateway(), keeper);
    }
    return keeper;
  }

  private void answer(Settings engine, SocketChannel daemon)
      throws IOException, InterruptedException {
    InputStream in = new BufferedInputStream(Channels.newInputStream(daemon));
    OutputStream out = Channels.newOutputStream(daemon);
    StringBuilder request = new StringBuilder();
    for (int next; (next = in.read()) >= 0 && request.length() < REQUEST_MAX; ) {
      if (next != '\n') {
        request.append((char) next);
        continue;
      }
      String answer;
      try {
        answer = keeper(engine).answer(request.toString());
      } catch (IOException e) {
        answer = error(e);
      }
      out.write(answer.getBytes(ISO_8859_1));
      request.setLength(0);
    }
  }

  /** The tunnel admits every user of a node, so the other node's root shows a password. */
  private void feed(Socket socket) throws IOException, InterruptedException {
    Link link = new Link(socket);
    link.waitAtMost(Duration.ofSeconds(5));
    link.out.writeBytes(Link.GREETING);
    link.out.flush();
    String gateway = link.in.readUTF();
    String shown = link.in.readUTF();
    try {
      for (Settings engine : engines) {
        for (Settings.Node node : engine.nodes()) {
          if (engine.gateway().equals(gateway)
              && node.address().equals(socket.getInetAddress().getHostAddress())
              && shown.startsWith(node.id() + ".")
              && Files.readAllLines(engine.passwords()).stream()
                  .anyMatch(line ->
                      MessageDigest.isEqual(
                          line.getBytes(ISO_8859_1), shown.getBytes(ISO_8859_1)))) {
            keeper(engine).feed(node.id(), link);
            return;
          }
        }
      }
      throw new IOException(
          "it does not admit this node; install the bundles of one cluster.yaml on both nodes");
    } catch (IOException e) {
      link.tell(e);
    }
  }

  private static void serve(Semaphore places, Closeable connection, Task task) throws IOException {
    if (!places.tryAcquire()) {
      connection.close();
      return;
    }
    start(() -> {
      try (connection) {
        task.run();
      } finally {
        places.release();
      }
    });
  }

  private static void repeat(Task task) {
    start(() -> {
      for (String told = ""; ; ) {
        try {
          task.run();
        } catch (IOException e) {
          if (!told.equals(Link.sentence(e))) {
            warn("Could not take connections, will keep trying", e);
          }
          told = Link.sentence(e);
          Thread.sleep(AGAIN);
        }
      }
    });
  }

  static void start(Task task) {
    Thread.ofPlatform()
        .start(() -> {
          try {
            task.run();
          } catch (IOException | InterruptedException _) {
            // The other end of its connection reports it.
          }
        });
  }

  static String error(IOException failure) {
    return "error: " + Link.sentence(failure) + "\n";
  }

  static void warn(String what, IOException failure) {
    System.err.printf("<4>%s reason=\"%s\"%n", what, Link.sentence(failure));
  }
}
