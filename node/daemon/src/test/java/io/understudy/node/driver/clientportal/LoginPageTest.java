package io.understudy.node.driver.clientportal;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.config.Browser;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Engine;
import io.understudy.settings.gateway.KeepReady;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.PageElement;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.LongTier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every variant of the login page, every refusal. */
@Timeout(120)
@LongTier
final class LoginPageTest {
  private static final String WRONG_CODE = "000000";

  @TempDir private Path folder;
  private LoginPageWorld world;
  private PlayedIbkr ibkr;

  @BeforeEach
  void startGateway() throws Exception {
    world = LoginPageWorld.open(folder);
    ibkr = world.ibkr();
  }

  @AfterEach
  void endGateway() throws Exception {
    world.close();
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @ValueSource(
      strings = {
        "two-step-form",
        "v1-names",
        "cookie-banner",
        "late-password",
        "maintenance-notice",
        "device-chooser",
        "chooser-stays",
        "chooser-continue"
      })
  void variantsOfThePageAreMastered(String variant) throws Exception {
    world.variant(variant);

    LoginResult result = world.login(change -> change, new PlayedConversation(ibkr.freshCode()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(world.submissions()).isEqualTo(1);
  }

  @IndependentTest
  void submissionThatComesTooEarlyForThePageLooksLikeAWrongPassword() throws Exception {
    world.variant("submit-too-early");

    assertThat(world.login(change -> change, new PlayedConversation()).kind())
        .isEqualTo(Kind.CREDENTIALS_REFUSED);
    assertThat(world.submissions()).as("the page itself refused").isZero();

    LoginResult patient =
        world.login(
            change -> change.timings(LoginPageWorld.preSubmit(Duration.ofSeconds(5))),
            new PlayedConversation(ibkr.freshCode()));
    assertThat(patient.kind()).as(patient.detail()).isEqualTo(Kind.SUBMITTED);
  }

  @IndependentTest
  void credentialsThatWereRefusedAreSubmittedLaterTheNextTime() throws Exception {
    world.variant("submit-too-early");
    BrowserLogin runner =
        LoginPageWorld.runner(
            ibkr.settingsBuilder()
                .timings(LoginPageWorld.preSubmit(Duration.ofMillis(2600)))
                .build());

    assertThat(world.login(runner, new PlayedConversation()).kind())
        .isEqualTo(Kind.CREDENTIALS_REFUSED);

    LoginResult second = world.login(runner, new PlayedConversation(ibkr.freshCode()));
    assertThat(second.kind()).as(second.detail()).isEqualTo(Kind.SUBMITTED);
  }

  @IndependentTest
  void changedPageIsDescribedInABundleAndNothingIsSubmitted() throws Exception {
    world.variant("stale-selectors");

    LoginResult result =
        world.login(change -> change.timings(LoginPageWorld.shortPage()), new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.PAGE_UNRECOGNISED);
    assertThat(result.detail()).contains("correct client-portal.selectors");
    assertThat(world.submissions()).isZero();
    assertThat(world.submitted()).isFalse();
    Path bundle = world.bundleOf(result);
    assertThat(bundle.resolve("elements.txt")).content().contains("new-login");
    assertThat(bundle.resolve("page.txt")).content().contains("Simulated broker");
  }

  @IndependentTest
  void configuredSelectorsReplaceTheKnownOnes() throws Exception {
    world.variant("stale-selectors");
    ImmutableMap<PageElement, ImmutableList<String>> selectors =
        ImmutableMap.of(
            PageElement.USERNAME, ImmutableList.of("#gone", "#new-login"),
            PageElement.PASSWORD, ImmutableList.of("not [ valid", "#new-secret"),
            PageElement.SUBMIT, ImmutableList.of("button.new-go"));

    LoginResult result =
        world.login(
            change -> change.selectors(selectors), new PlayedConversation(ibkr.freshCode()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @ValueSource(strings = {"push", "push-with-challenge"})
  void notificationIsWaitedForUntilItIsConfirmed(String variant) throws Exception {
    world.variant(variant);
    PlayedConversation conversation = new PlayedConversation();
    CompletableFuture<LoginResult> login =
        CompletableFuture.supplyAsync(() ->
            world.login(
                change ->
                    change.secondFactor(SecondFactorKind.PUSH).timings(LoginPageWorld.longPush()),
                conversation));
    await()
        .until(() ->
            conversation.sentences().stream().anyMatch(line -> line.contains("notification")));
    assertThat(login)
        .as("the challenge form that comes after 2 s does not end it")
        .failsWithin(Duration.ofSeconds(3))
        .withThrowableOfType(TimeoutException.class);
    assertThat(conversation.tap()).isEqualTo(Tap.AWAITED);

    ibkr.control("POST", "push/" + PlayedIbkr.USER + "/approve", "");

    assertThat(login.get(20, TimeUnit.SECONDS).kind()).isEqualTo(Kind.SUBMITTED);
  }

  @IndependentTest
  void notificationThatIbkrEndsFirstIsMissedAndSaysNothingOfThePassword() throws Exception {
    world.variant("push-ends-in-failure");
    PlayedConversation conversation = new PlayedConversation();
    CompletableFuture<LoginResult> login =
        CompletableFuture.supplyAsync(() ->
            world.login(
                change ->
                    change.secondFactor(SecondFactorKind.PUSH).timings(LoginPageWorld.longPush()),
                conversation));
    await()
        .until(() ->
            conversation.sentences().stream().anyMatch(line -> line.contains("notification")));

    ibkr.control("POST", "clock", "{\"offset\": \"181s\"}");

    LoginResult result = login.get(20, TimeUnit.SECONDS);
    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SECOND_FACTOR_MISSED);
    assertThat(result.detail()).startsWith("The login ended before its second factor");
  }

  @IndependentTest
  void notificationThatNobodyConfirmsIsMissed() throws Exception {
    world.variant("push");

    LoginResult result =
        world.login(change -> change.secondFactor(SecondFactorKind.PUSH), new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.SECOND_FACTOR_MISSED);
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({
    "push, TOTP",
    "sms, TOTP",
    "security-card, TOTP",
    "security-card, OPERATOR",
    "passkey, TOTP",
    "qr, TOTP",
    "cookie-banner, NONE",
    "cookie-banner, PUSH"
  })
  void factorThatIsNotTheConfiguredOneIsUnsupported(String variant, SecondFactorKind kind)
      throws Exception {
    world.variant(variant);

    LoginResult result =
        world.login(change -> change.secondFactor(kind), new PlayedConversation(WRONG_CODE));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.FACTOR_UNSUPPORTED);
    assertThat(world.codes()).isZero();
  }

  @IndependentTest
  void listWithoutTheAuthenticatorAppIsUnsupportedAndNamed() throws Exception {
    world.variant("chooser-without-app");

    LoginResult result = world.login(change -> change, new PlayedConversation(WRONG_CODE));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.FACTOR_UNSUPPORTED);
    assertThat(result.detail()).contains("IB Key").contains("correct second-factor");
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({"empty-form, 1", "empty-form-after-password, 0"})
  void emptyFormThatComesBackIsAnOutcomeOfItsOwn(String variant, int codes) throws Exception {
    world.variant(variant);

    LoginResult result = world.login(change -> change, new PlayedConversation(ibkr.freshCode()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.FORM_RETURNED);
    assertThat(world.submissions()).isEqualTo(1);
    assertThat(world.codes()).isEqualTo(codes);
  }

  @IndependentTest
  void vagueRefusalAfterACodeDoesNotBlameThePassword() throws Exception {
    ibkr.fault(
        "{\"kind\": \"page\", \"variant\": \"refusal-text\", \"body\": \"Authentication failed\"}");

    LoginResult result =
        world.login(change -> change, new PlayedConversation(WRONG_CODE, ibkr.codeOfTheNextStep()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(world.codes()).isEqualTo(2);
  }

  @IndependentTest
  void wordsThatNobodyKnowsAreQuoted() throws Exception {
    ibkr.fault("{\"kind\": \"page\", \"variant\": \"refusal-text\", \"body\": \"ERROR 4712\"}");

    LoginResult result =
        world.login(
            change ->
                change.password(() -> Secret.of("wrong")).timings(LoginPageWorld.shortAnswer()),
            new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.NO_ANSWER);
    assertThat(result.detail()).contains("the page says: ERROR 4712");
  }

  @IndependentTest
  void pageThatCannotReachIbkrIsNoRefusal() throws Exception {
    world.variant("network-error");

    LoginResult result = world.login(change -> change, new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.SERVER_FAULT);
    assertThat(result.detail()).contains("could not reach IBKR");
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({
    "403, Access Denied. Reference #18, ADDRESS_REFUSED, IBKR, refuses this machine's address",
    "403, Forbidden, ADDRESS_REFUSED, IBKR, refuses this machine's address",
    "404, Access Denied, PAGE_NOT_LOADED, NODE, ips.allow",
    "504, Gateway Timeout, PAGE_NOT_LOADED, IBKR, IBKR is unavailable",
    "404, Please come back later, PAGE_NOT_LOADED, UNKNOWN, come back later",
  })
  void refusalAtTheDoorIsTakenForWhatItIs(
      int status, String body, Kind kind, LoginCause cause, String words) throws Exception {
    ibkr.fault(
        "{\"kind\": \"status\", \"path\": \"/sso/Login\", \"status\": %d, \"body\": \"%s\"}"
            .formatted(status, body));

    LoginResult result = world.login(change -> change, new PlayedConversation());

    assertThat(result.kind()).as(result.detail()).isEqualTo(kind);
    assertThat(result.detail()).contains(words);
    assertThat(result.cause()).isEqualTo(cause);
    assertThat(world.submissions()).isZero();
  }

  @IndependentTest
  void usernameWithoutSecondFactorLogsIn() throws Exception {
    ibkr.user("{\"secondFactor\": {\"kind\": \"none\"}}");
    LoginResult result =
        world.login(change -> change.secondFactor(SecondFactorKind.NONE), new PlayedConversation());

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
  }

  @IndependentTest
  void wrongPasswordIsRefusedAfterOneSubmission() {
    LoginResult result =
        world.login(
            change -> change.password(() -> Secret.of("wrong")),
            new PlayedConversation(ibkr.freshCode()));

    assertThat(result.kind()).isEqualTo(Kind.CREDENTIALS_REFUSED);
    assertThat(world.submissions()).isEqualTo(1);
    assertThat(world.codes()).isZero();
  }

  @IndependentTest
  void refusedCodeIsFollowedByTheNextOneThatTheConversationGrants() {
    LoginResult result =
        world.login(change -> change, new PlayedConversation(WRONG_CODE, ibkr.codeOfTheNextStep()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(world.codes()).isEqualTo(2);
    assertThat(world.submissions()).isEqualTo(1);
  }

  @IndependentTest
  void refusedCodeIsTheResultWhenNoFurtherOneIsGranted() {
    LoginResult result = world.login(change -> change, new PlayedConversation(WRONG_CODE));

    assertThat(result.kind()).isEqualTo(Kind.CODE_REFUSED);
    assertThat(world.codes()).isEqualTo(1);
  }

  @IndependentTest
  void twoRefusedCodesAreBothNoticed() {
    LoginResult result =
        world.login(change -> change, new PlayedConversation(WRONG_CODE, "111111"));

    assertThat(result.kind()).isEqualTo(Kind.CODE_REFUSED);
    assertThat(world.codes()).isEqualTo(2);
  }

  @IndependentTest
  void slowlyTypedCodeIsSubmittedWhileItsStepLasts() {
    LoginResult result = loginWithSlowFirstCode(TotpStep.LENGTH, ibkr.codeOfTheNextStep());

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(world.codes()).isEqualTo(1);
  }

  @IndependentTest
  void codeThatGotTooOldIsReplacedWithinTheSameLogin() {
    LoginResult result =
        loginWithSlowFirstCode(TotpStep.REMAINING_MIN, WRONG_CODE, ibkr.codeOfTheNextStep());

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
    assertThat(world.codes()).isEqualTo(1);
    assertThat(world.submissions()).isEqualTo(1);
  }

  @IndependentTest
  void codeThatGotTooOldIsNotSubmittedThoughNoOtherIsGranted() {
    LoginResult result = loginWithSlowFirstCode(TotpStep.REMAINING_MIN, ibkr.freshCode());

    assertThat(result.kind()).isEqualTo(Kind.NO_ANSWER);
    assertThat(result.detail()).contains("took longer than 3 s", "No further code");
    assertThat(result.cause()).isEqualTo(LoginCause.NODE);
    assertThat(world.codes()).isZero();
  }

  /**
   * The first code takes over 3 s to reach the button, and is granted with so much of its step
   * left. A later one is granted as its step begins.
   */
  private LoginResult loginWithSlowFirstCode(Duration left, String... codes) {
    AtomicInteger granted = new AtomicInteger();
    InstantSource clock =
        () -> {
          Instant now = Instant.now();
          Instant end = TotpStep.at(now).next().begin();
          return switch (granted.get()) {
            case 0 -> now;
            case 1 -> end.minus(left);
            default -> end;
          };
        };
    return world.login(
        change -> change,
        clock,
        new PlayedConversation(codes)
            .beforeCode(granted::incrementAndGet)
            .atCheck(() -> {
              if (granted.get() == 1) {
                Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(3100));
              }
            }));
  }

  @IndependentTest
  void lockNamesItsEnd() throws Exception {
    ibkr.user("{\"lockedUntil\": \"2099-01-31T12:00:00Z\"}");

    LoginResult result = world.login(change -> change, new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.LOCKED_OUT);
    assertThat(result.lockedUntil()).contains(Instant.parse("2099-01-31T12:00:00Z"));
  }

  @IndependentTest
  void wrongModeIsSaid() {
    LoginResult result = world.login(change -> change.mode(Mode.PAPER), new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.WRONG_MODE);
    assertThat(world.submissions()).isEqualTo(1);
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @ValueSource(
      strings = {"v1-names", "paper-without-label", "paper-by-script", "paper-empties-fields"})
  void paperUsernameLogsInThroughTheToggle(String variant) throws Exception {
    ibkr.user("{\"paper\": true}");
    world.variant(variant);
    LoginResult result =
        world.login(change -> change.mode(Mode.PAPER), new PlayedConversation(ibkr.freshCode()));

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
  }

  @IndependentTest
  void maintenanceIsNoRefusal() throws Exception {
    ibkr.fault("{\"kind\": \"maintenance\"}");

    assertThat(world.login(change -> change, new PlayedConversation()).kind())
        .isEqualTo(Kind.SERVER_FAULT);
  }

  @IndependentTest
  void nothingIsSubmittedWithoutEntitlement() {
    LoginResult result =
        world.login(change -> change, new PlayedConversation(ibkr.freshCode()).entitledFor(0));

    assertThat(result.kind()).isEqualTo(Kind.ABANDONED);
    assertThat(result.detail()).isEqualTo("The lease has ended");
    assertThat(world.submissions()).isZero();
    assertThat(world.submitted()).isFalse();
  }

  @IndependentTest
  void noCodeIsSubmittedWithoutEntitlement() {
    LoginResult result =
        world.login(change -> change, new PlayedConversation(ibkr.freshCode()).entitledFor(1));

    assertThat(result.kind()).isEqualTo(Kind.NO_ANSWER);
    assertThat(world.submissions()).isEqualTo(1);
    assertThat(world.codes()).isZero();
  }

  @IndependentTest
  void pageThatNeverComesIsNotLoaded() throws Exception {
    ibkr.fault("{\"kind\": \"hang\"}");

    LoginResult result =
        world.login(change -> change.timings(LoginPageWorld.shortPage()), new PlayedConversation());

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.PAGE_NOT_LOADED);
  }

  @IndependentTest
  void awayIbkrIsNotAChangedPage() throws Exception {
    ibkr.fault(
        "{\"kind\": \"status\", \"path\": \"/sso/Login\", \"status\": 503,"
            + " \"body\": \"servers not ready\"}");

    LoginResult result =
        world.login(change -> change.timings(LoginPageWorld.shortPage()), new PlayedConversation());

    assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.PAGE_NOT_LOADED);
  }

  @IndependentTest
  void unreadableSecretIsALocalFailure() {
    LoginResult result =
        world.login(
            change ->
                change.password(() -> {
                  throw DriverException.permanentError("pw: no such file");
                }),
            new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.LOCAL_FAILURE);
    assertThat(result.detail()).isEqualTo("pw: no such file");
  }

  @IndependentTest
  void missingBrowserIsALocalFailure() {
    Browser nowhere =
        new Browser(
            Engine.CHROMIUM,
            Path.of("/nonexistent/chromium"),
            Path.of("/usr/bin/true"),
            KeepReady.NEVER);

    LoginResult result = world.login(change -> change.browser(nowhere), new PlayedConversation());

    assertThat(result.kind()).isEqualTo(Kind.LOCAL_FAILURE);
    assertThat(result.detail()).contains("/nonexistent/chromium").contains("browser.binary");
  }
}
