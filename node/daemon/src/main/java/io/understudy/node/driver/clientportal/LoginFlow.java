package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.driver.clientportal.LoginPage.PageState;
import io.understudy.node.driver.clientportal.LoginPage.Press;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Debouncer;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import java.time.Duration;
import java.util.Optional;
import org.openqa.selenium.TimeoutException;

/**
 * One login on the page, from opening it to the first conclusive sign. Used once, by one thread.
 *
 * <p>Credentials are submitted at most once, codes as often as the conversation provides them. A
 * known error text on the page is a failure. A success text is provisional: the gateway's own
 * status decides, and is read meanwhile, too.
 */
final class LoginFlow {
  /** After this time, missing options will not appear and a choice without effect has failed. */
  private static final Duration LIST_SETTLE = Duration.ofSeconds(2);

  private final LoginContext run;
  private final LoginPage page;
  private final SecondFactorKind kind;
  private final LoginPageLoader loader;
  private final Duration preSubmit;
  private final Runnable onSubmit;

  private Debouncer listStands = new Debouncer(LIST_SETTLE);
  private boolean deviceChosen;
  private boolean notified;

  /**
   * @param loader opens the form
   * @param preSubmit how long to wait before submitting the form
   * @param onSubmit called immediately before credentials leave this machine
   */
  LoginFlow(LoginContext run, LoginPageLoader loader, Duration preSubmit, Runnable onSubmit) {
    this.run = run;
    this.page = run.page();
    this.kind = run.settings().secondFactor();
    this.loader = loader;
    this.preSubmit = preSubmit;
    this.onSubmit = onSubmit;
  }

  /** A missed push is the same whether the page or this node gives up first. */
  LoginResult run() {
    LoginResult result = logIn();
    return notified && !run.isAborted() ? result.whileUnconfirmed() : result;
  }

  private LoginResult logIn() {
    try {
      Optional<LoginResult> failed = openForm();
      if (failed.isEmpty()) {
        failed = new CredentialsForm(run, preSubmit).fillIn(loader.filledInFor());
      }
      if (failed.isEmpty()) {
        failed = run.awaitTurn();
      }
      if (failed.isEmpty()) {
        failed = submit();
      }
      return failed.isPresent() ? failed.get() : awaitOutcome();
    } catch (LoginAbandoned e) {
      return run.abandoned(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // Browsers throw more than their interface documents, and the login needs a verdict in any
      // case.
      return browserFailed(e);
    }
  }

  private Optional<LoginResult> openForm() {
    run.conversation().progress("Opening the login page");
    return run.enter(loader)
        .map(result -> {
          if (result.kind() == Kind.SUBMITTED) {
            onSubmit.run();
          }
          return result.kind() == Kind.PAGE_UNRECOGNISED ? run.describe(result) : result;
        });
  }

  private LoginResult browserFailed(RuntimeException e) {
    if (run.isAborted()) {
      return run.abandoned("The login was cut short by a fence");
    }
    if (run.isSubmitted() && run.sessionIsUp()) {
      return LoginContext.success();
    }
    // Its message could contain what was typed.
    String what = "The browser failed (" + e.getClass().getSimpleName() + ")";
    // A page that waits for IBKR times out, too.
    LoginCause cause = e instanceof TimeoutException ? LoginCause.UNKNOWN : LoginCause.NODE;
    return run.isSubmitted()
        ? LoginResult.of(Kind.NO_ANSWER, what + " after the credentials were submitted")
            .causedBy(cause)
        : LoginResult.of(Kind.LOCAL_FAILURE, what + " before anything was submitted");
  }

  private Optional<LoginResult> submit() throws LoginAbandoned {
    run.conversation().progress("Submitting the credentials");
    Press pressed =
        run.submit(() -> {
          run.beginSubmission();
          onSubmit.run();
          Press press = page.submitCredentials();
          if (press != Press.DONE) {
            run.nothingWasSubmitted();
          }
          return press;
        });
    return pressed == Press.DONE
        ? Optional.empty()
        : Optional.of(run.unrecognised("the form cannot be submitted"));
  }

  /** Waits for the first conclusive answer to the credentials, and answers the second factor. */
  private LoginResult awaitOutcome() throws LoginAbandoned {
    Countdown deadline = Countdown.of(run.settings().timings().answer());
    Debouncer returned = new Debouncer(LoginContext.SETTLE);
    while (!deadline.isOver()) {
      LoginPage.View view = run.inspect(order());
      if (view.state() == PageState.SUCCESS || run.isAuthenticated()) {
        return LoginContext.success();
      }
      Optional<LoginResult> refusal =
          view.errors().stream()
              .flatMap(text -> PageText.verdict(text, run.clock().instant()).stream())
              .findFirst();
      if (refusal.isPresent()) {
        return refusal.get();
      }
      if (returned.is(view.state() == PageState.EMPTY_FORM)) {
        return run.formReturned("password");
      }
      boolean stands = listStands.is(view.state() == PageState.DEVICE_CHOOSER);
      switch (view.state()) {
        case CODE_FIELD -> {
          return new SecondFactorForm(run).answer();
        }
        case DEVICE_CHOOSER -> {
          Optional<LoginResult> unsupported = chooseDevice(stands);
          if (unsupported.isPresent()) {
            return unsupported.get();
          }
        }
        case NOTIFICATION -> {
          if (kind != SecondFactorKind.PUSH) {
            return run.unsupported("a confirmation on a phone");
          }
          if (!notified) {
            run.conversation()
                .progress("Waiting for the notification to be confirmed on the phone");
            run.conversation().awaits(Tap.AWAITED);
            notified = true;
            deadline = Countdown.of(run.settings().timings().push());
          }
        }
        case UNSUPPORTED_FACTOR -> {
          return run.unsupported("a factor that cannot be answered automatically");
        }
        case PROMOTION -> page.skipPromotion();
        case SUCCESS, EMPTY_FORM, NOTHING_KNOWN -> {}
      }
      run.pause(deadline);
    }
    return notified
        ? LoginResult.of(
            Kind.SECOND_FACTOR_MISSED,
            "Nobody confirmed the notification within "
                + run.settings().timings().push().toSeconds()
                + " s (second-factor.push-timeout)")
        : run.noAnswer();
  }

  /**
   * What to look for. The list of devices may remain visible after the choice, and a challenge may
   * appear beside a notification that is still valid.
   */
  private ImmutableList<PageState> order() {
    ImmutableList.Builder<PageState> order =
        ImmutableList.<PageState>builder().add(PageState.SUCCESS);
    if (!deviceChosen) {
      order.add(PageState.DEVICE_CHOOSER);
    }
    if (kind == SecondFactorKind.PUSH) {
      order.add(PageState.NOTIFICATION);
    }
    if (!notified) {
      order.add(PageState.CODE_FIELD, PageState.UNSUPPORTED_FACTOR);
    }
    if (kind != SecondFactorKind.PUSH) {
      order.add(PageState.NOTIFICATION);
    }
    order.add(PageState.PROMOTION);
    if (deviceChosen) {
      order.add(PageState.DEVICE_CHOOSER);
    }
    return order.add(PageState.EMPTY_FORM).build();
  }

  /**
   * @param stands whether the list has been unchanged for a while, so that no more options follow
   */
  private Optional<LoginResult> chooseDevice(boolean stands) {
    Optional<DeviceList> list = page.devices();
    if (list.isEmpty()) {
      return Optional.empty();
    }
    if (deviceChosen && stands) {
      page.confirmDevice();
      listStands = new Debouncer(LIST_SETTLE);
    }
    if (list.get().choose(kind)) {
      deviceChosen = true;
      return Optional.empty();
    }
    ImmutableList<String> offers = list.get().offers();
    return !stands || offers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            run.unsupported(
                "one of these second factors: " + run.typed().quoted(String.join(", ", offers))));
  }
}
