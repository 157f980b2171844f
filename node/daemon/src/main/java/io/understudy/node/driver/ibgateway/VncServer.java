package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.program.ChildProgram;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Debian's x11vnc on the program's display, for one connection. It listens only on a Unix socket in
 * the gateway's private directory, and ends with that connection or with the display.
 */
final class VncServer implements AutoCloseable {
  static final Path PROGRAM = Path.of("/usr/bin/x11vnc");

  private static final Duration START_MAX = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofMillis(25);
  private static final Duration GRACE = Duration.ofSeconds(1);
  private static final byte[] VERSION = "RFB 003.008\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte SECURITY_NONE = 1;

  /** No TCP port, no clipboard, no commands, and no shared memory, which a kill would leave. */
  private static final String OPTIONS =
      "-norc -rfbport 0 -rfbportv6 -1 -no6 -noipv6 -once -timeout 30 -nopw -nosel -nobell -safer"
          + " -nocmds -noshm -noxrecord -nowf -nonap -nolookup -quiet";

  /**
   * A viewer gets one server for each direction. One that waits to send a picture over a slow line
   * would carry out a click long after it was allowed.
   */
  enum Purpose {
    SHOW("show.socket", "-viewonly"),
    INPUT("input.socket", "-nofb -clear_keys");

    private final String socket;
    private final String options;

    Purpose(String socket, String options) {
      this.socket = socket;
      this.options = options;
    }
  }

  private final ChildProgram process;
  private final SocketChannel channel;

  private VncServer(ChildProgram process, SocketChannel channel) {
    this.process = process;
    this.channel = channel;
  }

  /** Returns when the server waits for the message ClientInit. */
  static VncServer start(Purpose purpose, Display display, GatewayFolder folder, String gateway)
      throws IOException {
    Path socket = folder.base().resolve(purpose.socket);
    Files.deleteIfExists(socket);
    ImmutableMap<String, String> environment = display.environment(folder);
    ChildProgram process =
        ChildProgram.start(
            "vnc-output-" + gateway,
            ImmutableList.<String>builder()
                .add(PROGRAM.toString())
                // The key's path also marks the process as ours.
                .add("-auth", folder.displayKey().toString(), "-unixsock", purpose.socket)
                .add(OPTIONS.split(" ", -1))
                .add(purpose.options.split(" ", -1))
                .build(),
            environment,
            folder.base(),
            _ -> {});
    // A read has no limit of its own.
    CompletableFuture<Boolean> greeted =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, START_MAX.toMillis(), TimeUnit.MILLISECONDS);
    var _ =
        greeted.thenAccept(inTime -> {
          if (!inTime) {
            process.kill();
          }
        });
    try {
      VncServer server = new VncServer(process, connect(socket, process));
      server.greet();
      greeted.complete(true);
      return server;
    } catch (IOException e) {
      greeted.complete(false);
      throw new IOException(PROGRAM + " did not start" + process.lastWords(), e);
    } finally {
      Files.deleteIfExists(socket);
    }
  }

  static void requireInstalled() throws DriverException {
    if (!Files.isExecutable(PROGRAM)) {
      throw DriverException.permanentError(
          "The node has no VNC server (" + PROGRAM + "): run `apt-get install x11vnc` there");
    }
  }

  private static SocketChannel connect(Path socket, ChildProgram process) throws IOException {
    while (true) {
      try {
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
      } catch (IOException notYet) {
        if (!process.isAlive() || !Countdown.of(PAUSE).pause(PAUSE)) {
          throw notYet;
        }
      }
    }
  }

  private void greet() throws IOException {
    try {
      InputStream input = Channels.newInputStream(channel);
      require(Arrays.equals(input.readNBytes(VERSION.length), VERSION));
      write(VERSION);
      require(Arrays.equals(input.readNBytes(2), new byte[] {1, SECURITY_NONE}));
      write(new byte[] {SECURITY_NONE});
      require(Arrays.equals(input.readNBytes(4), new byte[4]));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static void require(boolean expected) throws IOException {
    if (!expected) {
      throw new IOException("unexpected greeting");
    }
  }

  int read(ByteBuffer bytes) throws IOException {
    return channel.read(bytes);
  }

  void write(byte[] message) throws IOException {
    for (ByteBuffer bytes = ByteBuffer.wrap(message); bytes.hasRemaining(); ) {
      var _ = channel.write(bytes);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException _) {
      // It is gone either way.
    }
    var _ = process.end(GRACE, Countdown.of(GRACE.multipliedBy(2)));
  }
}
