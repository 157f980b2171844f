package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Var;
import io.understudy.node.config.Browser;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.LoopbackPorts;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.DriverException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.openqa.selenium.PageLoadStrategy;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.remote.HttpCommandExecutor;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.ClientConfig;

/**
 * A headless Chromium.
 *
 * <p>We start its driver program ourselves instead of using Selenium's service class, because a
 * fence must be able to end all of its processes at once, and because nothing may be looked up or
 * downloaded.
 */
final class ChromiumBrowser implements LoginBrowser {
  private static final Duration DRIVER_START_MAX = Duration.ofSeconds(15);
  private static final Duration COMMAND_MARGIN = Duration.ofSeconds(10);
  private static final Duration END_MAX = Duration.ofSeconds(2);

  /** Chromium makes a socket below its directory, whose whole name may have 107 characters. */
  private static final int PROFILE_PATH_MAX = 60;

  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final String LISTENS = "started successfully";
  private static final ImmutableSet<String> ENVIRONMENT = ImmutableSet.of("PATH", "TZ");

  private final Process driverProgram;
  private final Path profile;
  private final RemoteWebDriver driver;

  private ChromiumBrowser(Process driverProgram, Path profile, RemoteWebDriver driver) {
    this.driverProgram = driverProgram;
    this.profile = profile;
    this.driver = driver;
  }

  static ChromiumBrowser start(
      Browser programs, GatewayCertificate certificate, Path base, Path wanted, Duration page)
      throws DriverException {
    requireExecutable(programs.binary(), "Chromium", "client-portal.browser.binary");
    requireExecutable(programs.driver(), "Chromium's driver", "client-portal.browser.driver");
    String marker = OwnProcesses.browserMarker(base);
    Path profile = makeProfile(wanted);
    @Var Process driverProgram = null;
    try {
      // Without IPv6, the driver cannot tell which port it has chosen.
      int port = LoopbackPorts.reserve();
      driverProgram = startDriver(programs.driver(), port, marker, profile);
      awaitListening(driverProgram);
      ClientConfig limits = ClientConfig.defaultConfig().readTimeout(page.plus(COMMAND_MARGIN));
      RemoteWebDriver driver =
          new RemoteWebDriver(
              URI.create("http://127.0.0.1:" + port).toURL(),
              options(programs, certificate, marker, profile),
              limits,
              /* enableTracing= */ false);
      driver.manage().timeouts().pageLoadTimeout(page);
      // Only now, because Chromium sets its own scores when it starts.
      makeFirstToBeKilled(driverProgram.toHandle());
      driverProgram.descendants().forEach(ChromiumBrowser::makeFirstToBeKilled);
      return new ChromiumBrowser(driverProgram, profile, driver);
    } catch (IOException | WebDriverException e) {
      if (driverProgram != null) {
        endFamily(driverProgram);
      }
      deleteProfile(profile);
      throw DriverException.transientError(
          "Chromium could not be started ("
              + programs.binary()
              + " by "
              + programs.driver()
              + "); try it by hand as the user of this daemon; it said: "
              + Redaction.line(firstLine(e)),
          e);
    }
  }

  @Override
  public WebDriver driver() {
    return driver;
  }

  @Override
  public boolean draws() {
    return true;
  }

  @Override
  public void cutShort() {
    var _ = killFamily(driverProgram);
  }

  @Override
  public void close() {
    endFamily(driverProgram);
    if (driver.getCommandExecutor() instanceof HttpCommandExecutor executor) {
      executor.close();
    }
    deleteProfile(profile);
  }

  /** Creates the directory again, or another one if its name is too long for Chromium. */
  private static Path makeProfile(Path wanted) throws DriverException {
    try {
      if (Files.isSymbolicLink(wanted)) {
        PrivateFiles.deleteTree(Files.readSymbolicLink(wanted));
      }
      PrivateFiles.deleteTree(wanted);
      if (wanted.toString().length() <= PROFILE_PATH_MAX) {
        return PrivateFiles.directory(wanted);
      }
      Path other = Files.createTempDirectory("understudy");
      // A daemon that was killed leaves its files: the next browser finds them by this link.
      return Files.readSymbolicLink(Files.createSymbolicLink(wanted, other));
    } catch (IOException e) {
      throw DriverException.transientError(
          "The browser's directory " + wanted + " cannot be created again", e);
    }
  }

  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  private static ChromeOptions options(
      Browser programs, GatewayCertificate certificate, String marker, Path profile) {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(programs.binary().toFile());
    // We wait for the form only: other assets may never load.
    options.setPageLoadStrategy(PageLoadStrategy.EAGER);
    options.addArguments(
        "--headless",
        // The page's texts are recognised in English only.
        "--lang=en-US",
        "--accept-lang=en-US",
        "--incognito",
        // The gateway program listens on this address only; another program may have the port of
        // ::1.
        "--host-resolver-rules=MAP localhost 127.0.0.1",
        "--disable-gpu",
        "--disable-quic",
        "--disable-extensions",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--disable-dev-shm-usage",
        "--disable-breakpad",
        // Suggestions for the address bar are pages of their own, which take half of the start.
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",
        "--no-first-run",
        "--window-size=1000,1000",
        "--ignore-certificate-errors-spki-list=" + certificate.publicKeyHash(),
        marker,
        "--user-data-dir=" + profile.resolve("data"));
    if (System.getProperty("user.name").equals("root")) {
      // Its sandbox refuses root; every other user keeps it.
      options.addArguments("--no-sandbox");
    }
    return options;
  }

  private static void requireExecutable(Path program, String name, String key)
      throws DriverException {
    if (!Files.isExecutable(program)) {
      throw DriverException.permanentError(
          name + " is not at " + program + ": install it or correct " + key);
    }
  }

  private static Process startDriver(Path driver, int port, String marker, Path profile)
      throws IOException {
    // It keeps the daemon's priority. With a lower one, it would starve on a busy host.
    ProcessBuilder builder = new ProcessBuilder(driver.toString(), "--port=" + port, marker);
    builder.redirectErrorStream(true);
    builder.environment().keySet().retainAll(ENVIRONMENT);
    builder.environment().put("HOME", profile.toString());
    builder.environment().put("TMPDIR", profile.toString());
    return builder.start();
  }

  /** When memory runs out, the kernel would otherwise kill a large engine first. */
  private static void makeFirstToBeKilled(ProcessHandle process) {
    try {
      Files.writeString(Path.of("/proc/" + process.pid() + "/oom_score_adj"), "1000");
    } catch (IOException _) {
      // A container may forbid it, and a login matters more.
    }
  }

  /**
   * Only the driver's word shows that the port is its own. Its output is then read on so that it
   * never blocks.
   */
  private static void awaitListening(Process driverProgram) throws IOException {
    CompletableFuture<Boolean> listens = new CompletableFuture<>();
    var _ =
        Thread.ofVirtual()
            .name("chromedriver-output")
            .start(() -> {
              try (BufferedReader reader =
                  new BufferedReader(
                      new InputStreamReader(
                          driverProgram.getInputStream(), StandardCharsets.UTF_8))) {
                reader
                    .lines()
                    .filter(line -> line.contains(LISTENS))
                    .forEach(_ -> listens.complete(true));
              } catch (IOException | UncheckedIOException _) {
                // It has ended, which the line below says.
              }
              listens.completeExceptionally(new IOException("the driver program ended"));
            });
    try {
      var _ = listens.get(DRIVER_START_MAX.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the driver program did not open its port", e);
    }
  }

  /** Kills the driver and everything that it started; none of it has state worth saving. */
  private static void endFamily(Process driverProgram) {
    Countdown deadline = Countdown.of(END_MAX);
    do {
      List<ProcessHandle> family = killFamily(driverProgram);
      while (family.stream().anyMatch(OwnProcesses::isRunning) && !deadline.isOver()) {
        if (!deadline.pause(PAUSE)) {
          return;
        }
      }
    } while (driverProgram.isAlive() && !deadline.isOver() && deadline.pause(PAUSE));
  }

  private static List<ProcessHandle> killFamily(Process driverProgram) {
    List<ProcessHandle> family = OwnProcesses.descendantsOf(driverProgram);
    var _ = driverProgram.destroyForcibly();
    family.forEach(ProcessHandle::destroyForcibly);
    return family;
  }

  private static void deleteProfile(Path profile) {
    Countdown deadline = Countdown.of(END_MAX);
    while (true) {
      try {
        PrivateFiles.deleteTree(profile);
        return;
      } catch (IOException _) {
        // A dying process may still write; what remains is deleted before the next login.
        if (deadline.isOver() || !deadline.pause(PAUSE)) {
          return;
        }
      }
    }
  }
}
