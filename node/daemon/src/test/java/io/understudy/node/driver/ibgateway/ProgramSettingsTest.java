package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Precaution;
import io.understudy.testing.LongTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The declared settings in the windows of the stand-in, which starts with IBKR's defaults. */
@LongTier
class ProgramSettingsTest implements LeaseGuard, LoginConversation {
  private static final Duration PROBE_PAUSE = Duration.ofMillis(200);

  @TempDir Path directory;
  private @Nullable PlayedDesktop played;
  private @Nullable IbGatewayDriver driver;

  @Override
  public boolean permits(GatewayId gateway, Epoch epoch) {
    return true;
  }

  @Override
  public Duration left(GatewayId gateway) {
    return Duration.ofSeconds(30);
  }

  @Override
  public Secret requestCode(Duration timeout) {
    return Secret.of(ibkr().freshCode());
  }

  @Override
  public void checkEntitled() {}

  @Override
  public void progress(String sentence) {}

  @BeforeEach
  void needsADisplay() {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
  }

  @AfterEach
  void end() throws Exception {
    stop();
    if (played != null) {
      played.close();
    }
  }

  private void stop() throws Exception {
    if (driver != null) {
      driver.fence(Duration.ofSeconds(20));
      driver.close();
    }
  }

  private PlayedDesktop ibkr() {
    return requireNonNull(played);
  }

  /** A new run of the daemon logs in; returns its first look at the settings. */
  private SettingsCheck logIn() throws Exception {
    stop();
    IbGatewayDriver started =
        new IbGatewayDriver(
            ibkr().settings(),
            InstantSource.system(),
            this,
            new IbkrLimits(directory, InstantSource.system(), _ -> true),
            new OrderWatch());
    driver = started;
    assertThat(started.start().settings()).as("a standby").isEqualTo(SettingsCheck.AGREES);
    LoginResult result = started.login(new LoginPermit("attempt", new Epoch(7)), this);
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
    GatewayStatus status = started.probe();
    assertThat(status.usable()).as(status.detail()).isTrue();
    return status.settings();
  }

  @Test
  void lostClicksOnTheWayToAPortOfItsOwnAreRepeated() throws Exception {
    played = PlayedDesktop.installUnset(directory);
    var _ =
        Files.write(
            directory.resolve("scenario"),
            ImmutableList.of(
                "at start lose-clicks menu 1",
                "at start lose-clicks ok 1",
                "at start lose-clicks save 1"));
    assertThat(logIn()).isEqualTo(SettingsCheck.AGREES);
    assertThat(ibkr().configuration()).contains("read-only=false", "queue-orders=false");
  }

  @Test
  void declaredValuesAreSetDespiteALostClickAndUndoneWhenTheyAreRemoved() throws Exception {
    played = PlayedDesktop.install(directory, "at start lose-clicks menu 1");
    ibkr()
        .declares(
            /* wantsReadOnly= */ false,
            new DeclaredSettings(
                Optional.of(ImmutableList.of(Precaution.ORDER_PRECAUTIONS, Precaution.BOND)),
                Optional.of(0),
                /* apiLog= */ Optional.of(true),
                /* queuesOrders= */ Optional.of(true)));
    assertThat(logIn()).isEqualTo(SettingsCheck.AGREES);
    assertThat(ibkr().configuration().lines())
        .contains("read-only=false", "master-client=0", "api-log=true", "queue-orders=true")
        .filteredOn(line -> line.matches("bypass.*=true"))
        .containsExactlyInAnyOrder("bypass-order-precautions=true", "bypass-bond=true");

    ibkr().declares(/* wantsReadOnly= */ true, DeclaredSettings.USUAL);
    assertThat(logIn()).isEqualTo(SettingsCheck.AGREES);
    assertThat(ibkr().configuration().lines())
        .contains("read-only=true", "master-client=10007", "api-log=false", "queue-orders=false")
        .noneMatch(line -> line.matches("bypass.*=true"));
  }

  @Test
  void aProgramThatStaysReadOnlyIsObjectedToUntilALaterTrySucceeds() throws Exception {
    played = PlayedDesktop.install(directory, "at start lose-clicks save 1000");
    assertThat(logIn().objection())
        .isEqualTo("IB Gateway's API stays read-only, although ib-gateway.read-only is false");

    ibkr().order("lose-clicks save 0");
    await("the settings agree")
        .pollInterval(PROBE_PAUSE)
        .until(() -> requireNonNull(driver).probe().settings().equals(SettingsCheck.AGREES));
  }

  @Test
  void theApiDecidesWhereTheBoxHasAnotherCaption() throws Exception {
    played =
        PlayedDesktop.install(directory, "set renamed-control read-only", "set read-only-api no");
    assertThat(logIn())
        .isEqualTo(new SettingsCheck("", "this version has no known control for read-only", ""));

    ibkr().declares(/* wantsReadOnly= */ true, DeclaredSettings.USUAL);
    assertThat(logIn().objection())
        .isEqualTo("IB Gateway takes orders, although ib-gateway.read-only is true");
  }
}
