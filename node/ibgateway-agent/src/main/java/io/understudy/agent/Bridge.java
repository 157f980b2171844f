package io.understudy.agent;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;

/**
 * The way to the daemon's socket for a Java that has no Unix sockets: a child process in a newer
 * Java, which copies between the socket and its standard input and output.
 *
 * <p>These pipes have no name, so no other user can open them. The child ends when the socket or a
 * pipe ends. So daemon and agent each see the end of the other, and of the child, as the end of
 * their connection.
 */
public final class Bridge {
  /** The system property that names the newer Java. */
  static final String PROPERTY = "understudy.agent.bridge";

  /** The child's first byte. */
  private static final int CONNECTED = '+';

  private Bridge() {}

  /**
   * Starts the child, and returns when it has connected.
   *
   * @throws IOException with one sentence if it does not
   */
  static Transport connect(String java, Path socket) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            java,
            "-Xmx16m",
            "-Xint",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            // The password passes through its memory.
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+DisableAttachMechanism",
            // Its standard output is for the daemon's lines alone.
            "-Xlog:disable",
            "-XX:+DisplayVMOutputToStderr",
            "-classpath",
            jar().toString(),
            Bridge.class.getName(),
            socket.toString());
    Process child = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Transport pipes =
        new Pipes(child.getInputStream(), child.getOutputStream(), child::destroyForcibly);
    if (child.getInputStream().read() != CONNECTED) {
      pipes.close();
      throw new IOException("its bridge in " + java + " did not connect to " + socket);
    }
    return pipes;
  }

  private static Path jar() throws IOException {
    try {
      return Paths.get(Bridge.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("the agent cannot find its own jar", e);
    }
  }

  /**
   * The child.
   *
   * @param arguments the path of the socket
   */
  public static void main(String[] arguments) throws IOException {
    Transport daemon = UnixSocket.connect(Paths.get(arguments[0]));
    // Not System.in and System.out: their buffers would keep the password.
    Transport agent =
        new Pipes(
            new FileInputStream(FileDescriptor.in),
            new FileOutputStream(FileDescriptor.out),
            () -> {});
    agent.write(new byte[] {CONNECTED}, 1);
    // Nothing of GatewayAgent is used here: this Java may have no classes for windows.
    new Thread(() -> copyAndEnd(agent, daemon), "understudy-bridge").start();
    copyAndEnd(daemon, agent);
  }

  private static void copyAndEnd(Transport from, Transport to) {
    byte[] bytes = new byte[8_192];
    try {
      for (int count = from.read(bytes); count >= 0; count = from.read(bytes)) {
        to.write(bytes, count);
        Arrays.fill(bytes, (byte) 0);
      }
    } catch (IOException e) {
      // One side has ended, and the end of this process tells the other one.
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private static final class Pipes implements Transport {
    private final InputStream input;
    private final OutputStream output;
    private final Runnable end;

    Pipes(InputStream input, OutputStream output, Runnable end) {
      this.input = input;
      this.output = output;
      this.end = end;
    }

    @Override
    public int read(byte[] bytes) throws IOException {
      return input.read(bytes);
    }

    @Override
    public void write(byte[] bytes, int length) throws IOException {
      output.write(bytes, 0, length);
      output.flush();
    }

    @Override
    public void close() {
      end.run();
    }
  }
}
