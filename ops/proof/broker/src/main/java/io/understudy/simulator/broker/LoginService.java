package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.simulator.http.Answer;
import io.understudy.simulator.http.HttpRequest;
import io.understudy.simulator.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/**
 * Checks credentials and second factors for the login page.
 *
 * <p>The page's own protocol: {@code POST /sso/Authenticator} with form fields {@code ACTION} =
 * LOGIN (user, password, paper), DEVICE (device), CODE (code), PASSKEY, POLL or RESEND; all but
 * LOGIN carry the {@code loginId} of the former answer. Answers are JSON with {@code state}: error
 * (text), wrong-mode (text), code (prompt), choose (devices), push, challenge, unautomatable
 * (block), finished. After finished the page submits {@code POST /sso/Dispatcher} with the loginId,
 * which is answered 302 and sets the cookies, or with the login page where the login does not come
 * about.
 *
 * <p>Guarded by the broker's lock.
 */
final class LoginService {
  private static final Duration PUSH_TIME = Duration.ofMinutes(3);
  private static final Duration SLOW = Duration.ofSeconds(1);
  private static final int ATTEMPTS_MAX = 1_000;

  private final Clock clock;
  private final Map<String, User> users;
  private final Faults faults;
  private final Judge judge;
  private final Report report;
  private final BiFunction<User, String, Boolean> stillLoggedIn;
  private final ToIntFunction<String> programs;
  private final Map<String, LoginAttempt> attempts = new LinkedHashMap<>();

  /** For each fault that wedges programs: which program of a source it was. */
  private final Map<Fault, Map<String, Integer>> wedged = new WeakHashMap<>();

  /**
   * @param stillLoggedIn whether a user is logged in through a source
   * @param programs how many processes of the gateway's program a source has had
   */
  LoginService(
      Clock clock,
      Map<String, User> users,
      Faults faults,
      Judge judge,
      Report report,
      BiFunction<User, String, Boolean> stillLoggedIn,
      ToIntFunction<String> programs) {
    this.clock = clock;
    this.users = users;
    this.faults = faults;
    this.judge = judge;
    this.report = report;
    this.stillLoggedIn = stillLoggedIn;
    this.programs = programs;
  }

  /**
   * Who submits.
   *
   * @param source the gateway behind which the browser is
   * @param german whether the page speaks German with this browser
   */
  private record Visitor(String source, boolean german) {}

  Answer authenticate(HttpRequest request, String source) {
    boolean german =
        faults.pageVariants(source).contains(PageVariant.BROWSER_LANGUAGE)
            && request.header("Accept-Language").filter(all -> all.startsWith("de")).isPresent();
    Answer answer = answer(request.form(), new Visitor(source, german));
    boolean slow = faults.takeVariant(PageVariant.SLOW_ANSWERS, source).isPresent();
    return slow && answer instanceof HttpResponse response ? response.delayedBy(SLOW) : answer;
  }

  private Answer answer(Map<String, String> form, Visitor visitor) {
    String action = form.getOrDefault("ACTION", "");
    if (action.equals("LOGIN")) {
      return login(form, visitor);
    }
    LoginAttempt attempt = attempts.get(form.getOrDefault("loginId", ""));
    if (attempt == null) {
      return error(LoginTexts.START_AGAIN);
    }
    return switch (action) {
      case "DEVICE" -> chooseDevice(attempt, form.getOrDefault("device", ""));
      case "CODE" -> code(attempt, form.getOrDefault("code", ""), visitor);
      case "POLL" -> poll(attempt, visitor);
      case "RESEND" -> resend(attempt);
      case "PASSKEY" -> passkey(attempt);
      default -> HttpResponse.text(400, "unknown ACTION");
    };
  }

  /** The user of a login that has not ended. */
  Optional<User> userOf(String loginId) {
    return Optional.ofNullable(attempts.get(loginId)).map(LoginAttempt::user);
  }

  /** Ends a finished attempt; empty if none of that id is, or if it is turned away after all. */
  Optional<LoginAttempt> dispatch(String loginId) {
    LoginAttempt attempt = attempts.get(loginId);
    if (attempt == null) {
      return Optional.empty();
    }
    boolean finished = attempt.stage() == LoginAttempt.Stage.FINISHED;
    boolean turnedAway =
        attempt.stage() == LoginAttempt.Stage.TURNED_AWAY
            || (finished
                && faults.takeVariant(PageVariant.EMPTY_FORM, attempt.source()).isPresent());
    if (turnedAway) {
      attempts.remove(loginId);
      noteRefusal(attempt.user().name(), attempt.source(), "turned-away", false);
    }
    if (turnedAway || !finished) {
      return Optional.empty();
    }
    attempts.remove(loginId);
    attempt.user().succeeded();
    judge.loginSucceeded(attempt.user().name());
    report.login(clock.instant(), attempt.user().name(), attempt.source(), "succeeded");
    return Optional.of(attempt);
  }

  /** The person at the telephone agrees; returns how many pushes were waiting. */
  int approvePush(String user) {
    int approved = 0;
    for (LoginAttempt attempt : attempts.values()) {
      if (attempt.user().name().equals(user) && attempt.stage() == LoginAttempt.Stage.PUSH) {
        attempt.moveTo(LoginAttempt.Stage.FINISHED);
        approved++;
      }
    }
    return approved;
  }

  private Answer login(Map<String, String> form, Visitor visitor) {
    Instant now = clock.instant();
    String source = visitor.source();
    String name = form.getOrDefault("user", "");
    // IBKR takes user names in lower case only.
    User user = name.equals(name.toLowerCase(Locale.ROOT)) ? users.get(name) : null;
    boolean locked = user != null && user.lockedAt(now);
    report.count(Report.Counter.SUBMISSIONS);
    judge.credentialsSubmitted(name, source, now, locked);
    if (faults.active(Fault.Kind.LOGIN_HANG)
        || isWedged(source)
        || (user != null && faults.keepsHolder(user))) {
      report.login(now, name, source, "hung");
      return new Answer.Hang();
    }
    if (faults.away()) {
      report.count(Report.Counter.LOGINS_INSIDE_WINDOW);
      if (user != null && faults.active(Fault.Kind.OUTAGE)) {
        // Whether IBKR counts these towards its lock is not known, so the worse is assumed.
        user.failed(now);
      }
      // No source says what the page shows then. This is its only known text for a server fault.
      return refuse(name, visitor, "maintenance", LoginTexts.NETWORK_ERROR, false);
    }
    if (faults.takeVariant(PageVariant.NETWORK_ERROR, source).isPresent()) {
      return refuse(name, visitor, "network-error", LoginTexts.NETWORK_ERROR, false);
    }
    if (user == null) {
      return refuse(name, visitor, "bad-credentials", LoginTexts.BAD_CREDENTIALS, true);
    }
    if (locked) {
      return refuse(user, visitor, "locked", user.lockText(), true);
    }
    Optional<Fault> lockOut = faults.takeVariant(PageVariant.LOCK_OUT, source);
    if (lockOut.isPresent()) {
      Instant until = now.plus(lockOut.get().delay());
      user.lock(until, LoginTexts.lockedUntil(until));
      return refuse(user, visitor, "locked", user.lockText(), false);
    }
    boolean paper = form.getOrDefault("paper", "").equals("true");
    if (paper != user.paper()) {
      String text = user.paper() ? LoginTexts.LIVE_FOR_PAPER : LoginTexts.PAPER_FOR_LIVE;
      return refuse(user, visitor, "wrong-mode", text, false);
    }
    if (!user.hasPassword(form.getOrDefault("password", ""))) {
      return refuse(user, visitor, "bad-credentials", LoginTexts.BAD_CREDENTIALS, true);
    }
    if (faults.takeVariant(PageVariant.SPURIOUS_REFUSAL, source).isPresent()) {
      return refuse(user, visitor, "spurious", LoginTexts.BAD_CREDENTIALS, true);
    }
    return askSecondFactor(user, visitor);
  }

  /** The program that submits first after the fault was set is wedged, and its successor is not. */
  private boolean isWedged(String source) {
    Optional<Fault> fault = faults.takeVariant(PageVariant.WEDGED_PROGRAM, source);
    if (fault.isEmpty()) {
      return false;
    }
    int program = programs.applyAsInt(source);
    return wedged
            .computeIfAbsent(fault.get(), _ -> new HashMap<>())
            .computeIfAbsent(source, _ -> program)
        == program;
  }

  private Answer askSecondFactor(User user, Visitor visitor) {
    List<PageVariant> variants = faults.pageVariants(visitor.source());
    SecondFactor.Kind kind = LoginPage.secondFactorOf(variants).orElse(user.secondFactor().kind());
    LoginAttempt.Stage stage =
        switch (kind) {
          case NONE -> LoginAttempt.Stage.FINISHED;
          case TOTP -> LoginAttempt.Stage.CODE;
          case SMS -> LoginAttempt.Stage.TEXT_MESSAGE;
          case PUSH -> LoginAttempt.Stage.PUSH;
          case DEVICE_CHOOSER -> LoginAttempt.Stage.DEVICE;
          case SECURITY_CARD, PASSKEY, QR -> LoginAttempt.Stage.UNAUTOMATABLE;
        };
    if (faults.takeVariant(PageVariant.EMPTY_FORM_AFTER_PASSWORD, visitor.source()).isPresent()) {
      stage = LoginAttempt.Stage.TURNED_AWAY;
    }
    LoginAttempt attempt = new LoginAttempt(user, visitor.source(), stage);
    remember(attempt);
    return switch (stage) {
      case FINISHED, TURNED_AWAY -> state("finished", attempt);
      case CODE, TEXT_MESSAGE -> askCode(attempt, stage);
      case PUSH -> push(attempt);
      case DEVICE ->
          json(
              stateOf("choose", attempt)
                  .set(
                      "devices",
                      devices(
                          variants.contains(PageVariant.CHOOSER_WITHOUT_APP), visitor.german())));
      case UNAUTOMATABLE -> {
        String block =
            switch (kind) {
              case SECURITY_CARD -> "bronze";
              case PASSKEY -> "fido";
              default -> "qrcode";
            };
        yield json(stateOf("unautomatable", attempt).put("block", block));
      }
    };
  }

  private static ArrayNode devices(boolean withoutApp, boolean german) {
    ArrayNode devices = Json.array();
    devices.addObject().put("value", "5.2a").put("text", "IB Key");
    if (withoutApp) {
      devices.addObject().put("value", "4.2").put("text", "SMS");
    } else {
      String app = LoginTexts.AUTHENTICATOR_APP;
      devices.addObject().put("value", "4").put("text", german ? LoginTexts.german(app) : app);
    }
    return devices;
  }

  /** The page has one field for both kinds of code; only its prompt says which one is expected. */
  private static Answer askCode(LoginAttempt attempt, LoginAttempt.Stage stage) {
    attempt.moveTo(stage);
    String prompt =
        stage == LoginAttempt.Stage.CODE ? "Mobile Authenticator App Code" : "Security Code";
    return json(stateOf("code", attempt).put("prompt", prompt));
  }

  private Answer push(LoginAttempt attempt) {
    attempt.moveTo(LoginAttempt.Stage.PUSH);
    attempt.setPushDeadline(clock.instant().plus(PUSH_TIME));
    return state("push", attempt);
  }

  private Answer chooseDevice(LoginAttempt attempt, String device) {
    if (attempt.stage() != LoginAttempt.Stage.DEVICE) {
      return error(LoginTexts.START_AGAIN);
    }
    return switch (device) {
      case "4" -> askCode(attempt, LoginAttempt.Stage.CODE);
      case "4.2" -> askCode(attempt, LoginAttempt.Stage.TEXT_MESSAGE);
      default -> push(attempt);
    };
  }

  private Answer code(LoginAttempt attempt, String code, Visitor visitor) {
    if (attempt.stage() == LoginAttempt.Stage.TEXT_MESSAGE) {
      return textMessage(attempt, code, visitor);
    }
    if (attempt.stage() != LoginAttempt.Stage.CODE) {
      return error(LoginTexts.START_AGAIN);
    }
    Instant now = clock.instant();
    User user = attempt.user();
    boolean locked = user.lockedAt(now);
    OptionalLong matched = user.secondFactor().stepOf(code, now);
    long step = matched.orElse(SecondFactor.stepAt(now));
    boolean first = user.firstSubmissionOf(step);
    report.count(Report.Counter.CODE_SUBMISSIONS);
    judge.codeSubmitted(user.name(), visitor.source(), step, first, now, locked);
    if (locked) {
      return refuse(user, visitor, "locked", user.lockText(), true);
    }
    if (!first) {
      return refuse(user, visitor, "code-used-before", LoginTexts.BAD_CODE, true);
    }
    if (matched.isEmpty() || !user.secondFactor().accepts(step, now)) {
      return refuse(user, visitor, "bad-code", LoginTexts.BAD_CODE, true);
    }
    if (faults.takeVariant(PageVariant.SPURIOUS_CODE_REFUSAL, visitor.source()).isPresent()) {
      return refuse(user, visitor, "bad-code", LoginTexts.BAD_CODE, true);
    }
    attempt.moveTo(LoginAttempt.Stage.FINISHED);
    return state("finished", attempt);
  }

  private Answer textMessage(LoginAttempt attempt, String code, Visitor visitor) {
    Instant now = clock.instant();
    User user = attempt.user();
    boolean locked = user.lockedAt(now);
    report.count(Report.Counter.CODE_SUBMISSIONS);
    judge.codeSubmitted(user.name(), visitor.source(), SecondFactor.stepAt(now), true, now, locked);
    if (locked) {
      return refuse(user, visitor, "locked", user.lockText(), true);
    }
    if (!Challenge.same(SecondFactor.TEXT_MESSAGE, code)) {
      return refuse(user, visitor, "bad-code", LoginTexts.BAD_CODE, true);
    }
    attempt.moveTo(LoginAttempt.Stage.FINISHED);
    return state("finished", attempt);
  }

  private Answer poll(LoginAttempt attempt, Visitor visitor) {
    judge.clientCalled(
        attempt.user().name(), visitor.source(), "/sso/Authenticator", false, clock.instant());
    if (attempt.stage() == LoginAttempt.Stage.FINISHED) {
      return state("finished", attempt);
    }
    if (attempt.stage() == LoginAttempt.Stage.PUSH
        && !clock.instant().isBefore(attempt.pushDeadline())) {
      attempts.remove(attempt.id());
      boolean counted = !faults.active(Fault.Kind.MISSED_PUSH_FREE);
      if (counted) {
        attempt.user().failed(clock.instant());
      }
      noteRefusal(attempt.user().name(), visitor.source(), "push-missed", counted);
      return faults.takeVariant(PageVariant.PUSH_ENDS_IN_FAILURE, visitor.source()).isPresent()
          ? error("Login failed")
          : state("challenge", attempt);
    }
    return state("push", attempt);
  }

  /** The user's authenticator is played like a push, which somebody approves. */
  private Answer passkey(LoginAttempt attempt) {
    return attempt.stage() == LoginAttempt.Stage.UNAUTOMATABLE
            && attempt.user().secondFactor().kind() == SecondFactor.Kind.PASSKEY
        ? push(attempt)
        : error(LoginTexts.START_AGAIN);
  }

  private Answer resend(LoginAttempt attempt) {
    return attempt.stage() == LoginAttempt.Stage.PUSH
        ? push(attempt)
        : error(LoginTexts.START_AGAIN);
  }

  private Answer refuse(User user, Visitor visitor, String outcome, String text, boolean counted) {
    if (counted) {
      user.failed(clock.instant());
    }
    return refuse(user.name(), visitor, outcome, text, counted);
  }

  private Answer refuse(
      String user, Visitor visitor, String outcome, String text, boolean counted) {
    noteRefusal(user, visitor.source(), outcome, counted);
    String said = worded(text, visitor.source());
    ObjectNode answer =
        Json.object()
            .put("state", outcome.equals("wrong-mode") ? "wrong-mode" : "error")
            .put("outcome", outcome)
            .put("text", visitor.german() ? LoginTexts.german(said) : said);
    User known = users.get(user);
    if (outcome.equals("locked") && known != null) {
      answer.put("seconds", clock.instant().until(known.lockedUntil(), ChronoUnit.SECONDS));
    }
    return json(answer);
  }

  private void noteRefusal(String user, String source, String outcome, boolean counted) {
    User known = users.get(user);
    judge.loginRefused(user, source, counted, known != null && stillLoggedIn.apply(known, source));
    report.login(clock.instant(), user, source, outcome);
  }

  private String worded(String text, String source) {
    if (!text.equals(LoginTexts.BAD_CREDENTIALS) && !text.equals(LoginTexts.BAD_CODE)) {
      return text;
    }
    return faults
        .takeVariant(PageVariant.REFUSAL_TEXT, source)
        .map(fault -> fault.body().isEmpty() ? LoginTexts.FAILED : fault.body())
        .orElse(text);
  }

  private void remember(LoginAttempt attempt) {
    if (attempts.size() >= ATTEMPTS_MAX) {
      Iterator<LoginAttempt> oldest = attempts.values().iterator();
      var _ = oldest.next();
      oldest.remove();
    }
    attempts.put(attempt.id(), attempt);
  }

  private static ObjectNode stateOf(String state, LoginAttempt attempt) {
    return Json.object().put("state", state).put("loginId", attempt.id());
  }

  private static Answer state(String state, LoginAttempt attempt) {
    return json(stateOf(state, attempt));
  }

  private static Answer error(String text) {
    return json(Json.object().put("state", "error").put("text", text));
  }

  private static Answer json(ObjectNode node) {
    return HttpResponse.json(200, node);
  }
}
