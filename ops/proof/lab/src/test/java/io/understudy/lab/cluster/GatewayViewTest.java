package io.understudy.lab.cluster;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabProcesses;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * An operator answers windows of IB Gateway's stand-in in a real cluster: with the command line,
 * and with Debian's VNC client Net::VNC through {@code gateway view} and x11vnc.
 */
@LongTier
@Timeout(600)
final class GatewayViewTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Pattern INVITATION = Pattern.compile("::(\\d+)`\\. Password: (\\w+)");

  /** Clicks down the left edge of a window, and so meets its first button in any font. */
  private static final String VIEWER =
      """
      my $vnc = Net::VNC->new({hostname => '127.0.0.1', port => shift, password => shift});
      $vnc->depth(24);
      $vnc->login;
      my $screen = $vnc->capture;
      print $screen->width, ' wide, red at the window: ', ($screen->query_pixel(62, 62))[0], "\\n";
      for my $step (7 .. 16) { $vnc->mouse_move_to(85, 10 * $step); $vnc->mouse_click; }
      # The dialog is wider than the main window, and the screen behind it is black.
      $screen = $vnc->capture while $ARGV[0] eq 'true' && ($screen->query_pixel(330, 62))[0];
      """;

  @TempDir(factory = ShortPath.class)
  Path directory;

  /** Below the build's own folder, the paths of a node's sockets would be too long. */
  static final class ShortPath implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      return Files.createTempDirectory(Path.of("/tmp"), "view");
    }
  }

  @Test
  void anOperatorAnswersTheLeadersWindowsAndOnlySeesTheStandbys() throws Exception {
    assumeTrue(
        Stream.of("/usr/bin/Xvfb", "/usr/bin/x11vnc", "/usr/share/perl5/Net/VNC.pm")
            .allMatch(file -> Files.exists(Path.of(file))),
        "install the packages xvfb, x11vnc and libnet-vnc-perl for this");
    try (LabProcesses processes = new LabProcesses();
        LabCluster cluster =
            LabCluster.start(
                processes,
                Installation.find(),
                directory,
                LabSettings.asInstalled(Driver.IB_GATEWAY))) {
      cluster.logIn();
      eventually("a node serves", () -> cluster.nodes().stream().anyMatch(GatewayViewTest::serves));
      LabNode leader = cluster.nodes().stream().filter(GatewayViewTest::serves).findFirst().get();

      cluster.broker().tellGateway(leader.id(), "show order-confirmation");
      eventually("the status names it", () -> run(cluster, "status").contains("WindowOpen"));
      assertThat(cluster.commandLine().run(LIMIT, "status").exitCode()).isEqualTo(3);
      assertThat(serves(leader)).isTrue();
      String listed = run(cluster, "gateway", "windows", "live");
      assertThat(listed).contains("(may hold up orders)", "\"Accept and Continue\", \"Cancel\"");
      String window = listed.substring(0, listed.indexOf(' '));
      assertThat(run(cluster, "gateway", "press", "live", window, "Cancel", "-m", "too late"))
          .contains("Pressed");
      eventually("it is answered", () -> wasLogged("Window order-confirmation got: Cancel"));

      cluster.broker().tellGateway(leader.id(), "show simulation");
      eventually(
          "it is listed", () -> run(cluster, "gateway", "windows", "live").contains("simulate"));
      try (View view = new View(cluster, leader)) {
        assertThat(view.connect("wrong").exitCode()).isNotZero();
        assertThat(view.connect(view.password).output()).matches("1024 wide, .*: [1-9]\\d+\\s*");
        eventually("the viewer has answered", () -> wasLogged("Window simulation got: OK"));

        try (View standby = new View(cluster, cluster.other(leader))) {
          assertThat(standby.connect(standby.password).output()).startsWith("1024 wide");
          eventually("input is ignored", () -> standby.said().contains("Input is ignored"));
        }

        var _ = run(cluster, "logout", "--yes", "-m", "the end");
        assertThat(view.process.waitFor()).isZero();
        assertThat(view.said()).contains("The view has ended: the node no longer leads live");
      }
      assertThat(run(cluster, "history"))
          .contains("gateway press \"Cancel\"", "too late", "gateway view for 900 s: to look")
          .contains("gateway view ended after 20 input events");
    }
  }

  private static boolean serves(LabNode node) {
    return node.answers("/leader/" + LabCluster.GATEWAY);
  }

  private static String run(LabCluster cluster, String... arguments) {
    return cluster.commandLine().run(LIMIT, arguments).output();
  }

  private static void eventually(String what, Callable<Boolean> condition) {
    await(what).atMost(LIMIT).pollInterval(Duration.ofMillis(500)).until(condition);
  }

  /** In the log of one of the stand-ins. */
  private boolean wasLogged(String line) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path log : files.filter(file -> file.endsWith("launcher.log")).toList()) {
        if (Files.readString(log).contains(line)) {
          return true;
        }
      }
      return false;
    }
  }

  /** The command {@code gateway view}, while it runs. */
  private final class View implements AutoCloseable {
    private final Path output;
    private final boolean awaitsClosing;
    private final Process process;
    private final String port;
    private final String password;

    View(LabCluster cluster, LabNode node) throws IOException {
      awaitsClosing = serves(node);
      output = directory.resolve("view-" + node.id());
      process =
          new ProcessBuilder(
                  cluster
                      .commandLine()
                      .command("gateway", "view", "live", "--node", node.id(), "-m", "to look"))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      eventually("it has begun", () -> said().contains("Ctrl-C") || !process.isAlive());
      Matcher invitation = INVITATION.matcher(said());
      assertThat(invitation.find()).as(said()).isTrue();
      port = invitation.group(1);
      password = invitation.group(2);
    }

    String said() throws IOException {
      return Files.readString(output);
    }

    Finished connect(String given) {
      return Finished.run(
          LIMIT,
          "the viewer",
          ImmutableList.of(
              "perl", "-MNet::VNC", "-e", VIEWER, port, given, String.valueOf(awaitsClosing)));
    }

    @Override
    public void close() {
      process.destroy();
    }
  }
}
