package io.understudy.node.spi;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What every {@link GatewayDriver} must do. */
@Timeout(120)
public abstract class GatewayContract extends AccountSourceContract {
  static final Duration END = Duration.ofSeconds(20);
  private static final LoginPermit PERMIT = new LoginPermit("attempt-1", new Epoch(7));

  private GatewayDriver driver;

  /** A driver of the gateway, as a new run of the daemon makes it. */
  protected abstract GatewayDriver create() throws Exception;

  /** How often credentials have reached the broker. */
  protected abstract int submissions();

  /** A one-time code that the broker accepts now. */
  protected abstract String code();

  /** Logins that begin from now on get no answer. */
  protected abstract void holdUpLogins() throws Exception;

  /** Ends what stands for the broker; the driver is closed already. */
  protected void closeBroker() throws Exception {}

  @BeforeEach
  final void createDriver() throws Exception {
    driver = create();
  }

  @AfterEach
  final void fenceDriver() throws Exception {
    driver.fence(END);
    driver.close();
    closeBroker();
  }

  @Test
  void startsOnceAndDoesNotLogIn() throws Exception {
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);

    assertLoggedOut(driver.start());
    assertLoggedOut(driver.start());

    assertLoggedOut(driver.probe());
    assertThat(submissions()).isZero();
  }

  @Test
  void canBeFencedAndLoggedOutWithoutAProgram() throws Exception {
    driver.fence(END);
    driver.logout(END);

    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);
  }

  @Test
  void aLoginSubmitsOnceAndALogoutLeavesNoProgram() throws Exception {
    var _ = driver.start();
    logIn();
    var _ = driver.positions();

    driver.logout(END);

    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);
    assertLoggedOut(driver.start());
    assertLoggedOut(driver.probe());
    assertThat(submissions()).isEqualTo(1);
  }

  @Test
  void nothingIsSubmittedWithoutTheRightToLogIn() throws Exception {
    var _ = driver.start();

    LoginResult result = driver.login(PERMIT, new PlayedConversation(code()).entitledFor(0));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.ABANDONED);
    assertThat(submissions()).isZero();
  }

  @Test
  void aFenceCutsALoginShort() throws Exception {
    var _ = driver.start();
    holdUpLogins();
    PlayedConversation conversation = new PlayedConversation(code());
    var login = CompletableFuture.supplyAsync(() -> driver.login(PERMIT, conversation));
    await("the login is about to submit").until(() -> conversation.checks() > 0);

    driver.fence(END);

    assertThat(login.get(5, TimeUnit.SECONDS).kind()).isIn(Kind.ABANDONED, Kind.NO_ANSWER);
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);
  }

  @Test
  void aKilledProgramIsSeenAndStartsAgainLoggedOut() throws Exception {
    var _ = driver.start();
    logIn();

    driver.kill();

    await("it is stopped").until(() -> driver.probe().process() == ProcessState.STOPPED);
    assertLoggedOut(driver.start());
    assertThat(submissions()).isEqualTo(1);
  }

  /** The Web API answers each list once in five seconds. */
  @Test
  void ordersOfOtherClientsAreCancelled() throws Exception {
    restTwoOrders();
    AccountSource account = loggedIn();
    ImmutableSet<String> both = ImmutableSet.of("71", "72");
    ImmutableList<WorkingOrder> open = account.orders(ImmutableSet.of(), () -> true).open();

    try {
      assertThat(driver.cancel(open, () -> false)).containsOnlyKeys(both);
    } catch (DriverException notSent) {
      assertThat(notSent).hasMessageContaining("not asked");
    }
    fillFirstOrder();
    awaitExecution(account);

    ImmutableList<WorkingOrder> left = account.orders(ImmutableSet.of(), () -> true).open();
    assertThat(left).extracting(WorkingOrder::id).containsExactly("72");
    assertThat(driver.cancel(left, () -> true)).isEmpty();
    Orders expected =
        new Orders(
            ImmutableList.of(),
            ImmutableMap.of("71", Orders.Ending.FILLED, "72", Orders.Ending.CANCELLED),
            "");
    await("both have ended")
        .untilAsserted(() -> assertThat(account.orders(both, () -> true)).isEqualTo(expected));
  }

  @Override
  final AccountSource loggedIn() throws DriverException {
    var _ = driver.start();
    logIn();
    return driver;
  }

  final GatewayDriver driver() {
    return driver;
  }

  final void logIn() {
    LoginResult result = driver.login(PERMIT, new PlayedConversation(code()));
    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    await("the session is established").until(() -> driver.probe().usable());
  }

  static void assertLoggedOut(GatewayStatus status) {
    assertThat(status.process()).as(status.detail()).isEqualTo(ProcessState.LISTENING);
    assertThat(status.session()).as(status.detail()).isEqualTo(SessionState.LOGGED_OUT);
  }
}
