package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What must hold before a browser opens the login page. */
@SystemTier
@Timeout(180)
final class BrowserStartTest {
  @TempDir private Path folder;

  /** Starts Chromium, and prints its {@code oom_score_adj} and its priority. */
  static final class Start {
    private Start() {}

    public static void main(String[] arguments) throws Exception {
      Path work = Path.of(arguments[0]);
      GatewayCertificate certificate =
          GatewayCertificate.in(work.resolve("tls"), Instant.now(), () -> false);
      try (var _ =
          ChromiumBrowser.start(
              PlayedIbkr.CHROMIUM, certificate, work, work.resolve("p"), Duration.ofMinutes(1))) {
        long browser =
            ProcessHandle.current()
                .children()
                .flatMap(ProcessHandle::children)
                .findFirst()
                .orElseThrow()
                .pid();
        System.out.println(
            "score " + Files.readString(Path.of("/proc/" + browser + "/oom_score_adj")));
        // Under root, Chromium raises its own priority above that of its driver.
        long driver = ProcessHandle.current().children().findFirst().orElseThrow().pid();
        System.out.println(
            "nicer by " + (niceness(driver) - niceness(ProcessHandle.current().pid())) + ".");
      }
    }

    private static int niceness(long pid) throws IOException {
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
      String afterName = stat.substring(stat.lastIndexOf(')') + 2);
      return Integer.parseInt(Splitter.on(' ').splitToList(afterName).get(16));
    }
  }

  @Test
  void chromiumStartsWithoutIpv6AtOurPriorityAndIsTheFirstToBeKilled() throws Exception {
    LoginTest.assumeInstalled(PlayedIbkr.CHROMIUM);
    assumeTrue(
        new ProcessBuilder("unshare", "--net", "true").start().waitFor() == 0,
        "network namespaces need root");
    Process start =
        new ProcessBuilder(
                "unshare",
                "--net",
                "sh",
                "-c",
                "ip link set lo up; echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6; exec \"$@\"",
                "sh",
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Start.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(start.getInputStream())
        .asString(StandardCharsets.UTF_8)
        .contains("score 1000", "nicer by 0.");
  }

  @Test
  void aProgramThatDoesNotClearItsCookiesIsReplacedFirst() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder, "start-fault=hang /clear");
        ClientPortalDriver driver = ibkr.driver(change -> change)) {
      var _ = driver.start();
      Path pidFile = new RunDirectory(ibkr.settings()).pidFile();
      String former = Files.readString(pidFile);
      ibkr.fault("{\"kind\": \"outage\", \"unseen\": true}");
      assertThat(driver.login(LoginTest.PERMIT, new PlayedConversation()).kind())
          .isEqualTo(LoginResult.Kind.SERVER_FAULT);

      var _ = driver.start();

      String present = Files.readString(pidFile);
      driver.fence(Duration.ofSeconds(8));
      assertThat(present).isNotEqualTo(former);
    }
  }
}
