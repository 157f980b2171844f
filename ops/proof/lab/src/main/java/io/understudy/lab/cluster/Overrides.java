package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Pace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Every setting that a lab changes in the daemon's configuration, apart from addresses and paths.
 * {@link Differences} finds each of them in the file.
 *
 * @param hasChromium whether the machine has the browser of an installed cluster
 */
record Overrides(LabSettings settings, Pace pace, boolean hasChromium) {
  // The daemon's defaults, which a busy machine stretches.
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration IB_GATEWAY_START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(15);

  static Overrides of(LabWorld world) {
    return new Overrides(
        world.settings(),
        world.paceOfLimits(),
        Stream.of("/usr/bin/chromium", "/usr/bin/chromedriver")
            .map(Path::of)
            .allMatch(Files::isExecutable));
  }

  void apply(YamlTree config) {
    if (settings.drillMeans() != LabSettings.DrillMeans.OWN) {
      config.set("supervision", "other");
    }
    for (int i = 0; i < settings.gateways(); i++) {
      YamlTree gateway = config.section(LabCluster.section(i));
      Driver driver = settings.drivers().get(i);
      if (driver == Driver.CLIENT_PORTAL && !hasChromium) {
        gateway.set("client-portal.browser.engine", "htmlunit");
      }
      if (driver == Driver.IB_GATEWAY && settings.desktop() == LabSettings.Desktop.DEMANDING) {
        gateway.set("ib-gateway.bypass-precautions", ImmutableList.of("order-precautions"));
      }
      if (gateway.get("second-factor.kind").isPresent()
          && settings.secondFactor() != LabSettings.SecondFactor.TOTP) {
        gateway.set("second-factor.kind", settings.secondFactor().name().toLowerCase(Locale.ROOT));
        gateway.remove("second-factor.secret-file");
      }
      if (settings.books() == LabSettings.Books.COMPARED_OFTEN) {
        gateway.set("positions.interval", "30s");
      }
      if (settings.onHalt() == LabSettings.OnHalt.SHUT) {
        gateway.set("on-halt", "shut");
      }
      if (pace.isSlow()) {
        stretch(gateway, driver);
      }
      if (settings.shortcuts() == LabSettings.Shortcuts.ALL) {
        shorten(gateway, driver);
      }
    }
  }

  private void stretch(YamlTree gateway, Driver driver) {
    Duration start = driver.speaksTws() ? IB_GATEWAY_START_TIMEOUT : START_TIMEOUT;
    gateway.set("timings.start-timeout", seconds(pace.stretchToSeconds(start)));
    // With a push, the default has minutes to spare.
    if (driver != Driver.EXTERNAL && settings.secondFactor() != LabSettings.SecondFactor.PUSH) {
      gateway.set("timings.login-timeout", seconds(pace.stretchToSeconds(LOGIN_TIMEOUT)));
    }
    gateway.set("timings.verify-timeout", seconds(pace.stretchToSeconds(VERIFY_TIMEOUT)));
    if (driver == Driver.CLIENT_PORTAL) {
      gateway.set("client-portal.page-timeout", seconds(pace.stretchToSeconds(PAGE_TIMEOUT)));
    }
  }

  /** The stand-ins need less time and memory than IBKR's programs and page. */
  private void shorten(YamlTree gateway, Driver driver) {
    switch (driver) {
      case CLIENT_PORTAL -> {
        gateway.set("client-portal.pre-submit-delay", "0ms");
        gateway.set(
            "client-portal.java-options",
            ImmutableList.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
      }
      case IB_GATEWAY -> {
        gateway.set("timings.start-timeout", seconds(pace.stretchToSeconds(START_TIMEOUT)));
        gateway.set("ib-gateway.java-options", ImmutableList.of("-Xmx128m"));
      }
      case WEB_API, EXTERNAL -> {
        // The daemon starts no program.
      }
    }
  }

  private static String seconds(Duration time) {
    return time.toSeconds() + "s";
  }
}
