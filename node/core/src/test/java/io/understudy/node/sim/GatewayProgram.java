package io.understudy.node.sim;

import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.StandbyObstacle;
import java.time.Duration;
import java.util.Optional;

/**
 * One gateway program on one machine. It outlives the daemon that started it, and when it was
 * displaced it may insist on the session again by itself until it is cleared or ended.
 */
final class GatewayProgram {
  private final World world;
  private final Chance chance;
  private final Chance settings;
  private final Machine machine;
  private final Username username;
  private ProcessState process = ProcessState.STOPPED;
  private boolean signedOn;
  private Optional<Daemon> signedOnBy = Optional.empty();
  private boolean displaced;
  private boolean strayed;
  private int life;
  boolean hung;

  Defect defect = Defect.NONE;

  /** It takes no new connection, until it is ended. */
  Optional<ConnectionTrouble> connectionTrouble = Optional.empty();

  /** It takes a submission and never answers it, until it is ended. */
  boolean wedged;

  /**
   * IBKR refuses logins from here after its page reported success, until the address is confirmed.
   */
  boolean unconfirmed;

  /** It takes longer to begin than anybody waits. */
  boolean startsSlowly;

  /** After some logins its read-only is not as declared for a while. */
  boolean settingsGetLost;

  boolean trialFails;

  /** Its browser dies after each password. */
  boolean breaksOff;

  /** What its agent says of its owner's Compose, until the next login. */
  Optional<ComposeAct> byOwner = Optional.empty();

  private long wronglySetUntil;

  GatewayProgram(World world, Machine machine, Username username) {
    this.world = world;
    chance = world.chance("program " + machine.id(), username.gateway.hashCode());
    settings = world.chance("settings " + machine.id(), username.gateway.hashCode());
    this.machine = machine;
    this.username = username;
  }

  NodeId machine() {
    return machine.id();
  }

  Username username() {
    return username;
  }

  ProcessState process() {
    return process;
  }

  boolean established() {
    return signedOn && username.holds(this);
  }

  /** Logged in through a daemon of its machine, and not stopped since. */
  boolean ours() {
    return signedOn && !strayed;
  }

  /** Logged in by the current run of its machine's daemon, and not stopped since. */
  boolean loggedInBy(Daemon daemon) {
    return ours() && signedOnBy.filter(life -> life == daemon).isPresent();
  }

  boolean wronglySet() {
    return signedOn && world.now() < wronglySetUntil;
  }

  boolean answers() {
    return process == ProcessState.LISTENING && !hung;
  }

  boolean reachesIbkr() {
    return username.up && !cutFromIbkr();
  }

  boolean cutFromIbkr() {
    return defect == Defect.CUT_FROM_IBKR || !machine.hasLine();
  }

  boolean silent() {
    return defect == Defect.NO_LISTS || defect == Defect.NO_LISTS_UNTIL_RESTART;
  }

  /** Whether a request for a list would be answered. */
  boolean lists() {
    return established() && answers() && reachesIbkr() && !silent();
  }

  void start() {
    if (process == ProcessState.STOPPED && defect != Defect.CANNOT_START) {
      process = ProcessState.STARTING;
      int started = life;
      later(
          startsSlowly ? chance.millis(4_000, 9_000) : chance.millis(50, 1_500),
          () -> {
            if (life == started && process == ProcessState.STARTING) {
              process = ProcessState.LISTENING;
            }
          });
    }
  }

  private void later(long nanos, Runnable action) {
    world.after(nanos, () -> machine.runAwake(action));
  }

  /** The single sign-on worked; the program opens the brokerage session by itself. */
  void signOn() {
    signedOn = true;
    byOwner = Optional.empty();
    signedOnBy = machine.daemon();
    wronglySetUntil =
        settingsGetLost && settings.of(0.5) ? world.now() + settings.millis(0, 40_000) : 0;
    displaced = false;
    strayed = false;
    int started = life;
    later(
        chance.millis(50, 2_000),
        () -> {
          boolean comes = reachesIbkr() && !username.neverEstablishes && !username.onlyWhenAsked;
          if (life == started && signedOn && comes && !machine.refusedByIbkr()) {
            username.take(this);
          }
        });
  }

  /** Someone at the machine logs in without the daemon. */
  void stray() {
    if (answers() && !signedOn && !machine.asleep()) {
      if (reachesIbkr() && !username.serversFail && !username.locked()) {
        username.succeeded();
      }
      signOn();
      strayed = true;
    }
  }

  /** Without competing, a session that another program holds is left to it. */
  boolean reopen(boolean compete) {
    if (!answers() || !signedOn || !reachesIbkr() || machine.refusedByIbkr()) {
      return false;
    }
    if (!compete && username.isHeldElsewhere(this)) {
      displaced = true;
      return true;
    }
    displaced = false;
    username.take(this);
    return true;
  }

  /** Another program took the brokerage session. */
  void displaced() {
    displaced = true;
  }

  /** One of its own tickles failed: it runs its whole handshake again, and insists. */
  void ownTickleFails() {
    boolean able = process == ProcessState.LISTENING && signedOn && !machine.asleep();
    if (able && !username.holds(this) && reachesIbkr()) {
      displaced = false;
      world.note(() -> username.gateway + " gateway of " + machine.id() + " insists by itself");
      username.take(this);
    }
  }

  /**
   * IBKR heard of a logout, and the program keeps running: soon it opens the session again by
   * itself.
   */
  void halfLoggedOut() {
    username.release(this);
    int loggedOut = life;
    later(
        chance.millis(0, 3_000),
        () -> {
          if (life == loggedOut) {
            ownTickleFails();
          }
        });
  }

  /** The single sign-on ends on IBKR's side. */
  void signedOff() {
    signedOn = false;
    displaced = false;
    username.release(this);
  }

  /** The program ends; IBKR forgets its session when it hears of it. */
  void end() {
    life++;
    process = ProcessState.STOPPED;
    hung = false;
    wedged = false;
    connectionTrouble = Optional.empty();
    if (defect == Defect.NO_LISTS_UNTIL_RESTART) {
      defect = Defect.NONE;
    }
    signedOff();
  }

  int life() {
    return life;
  }

  Reachability reach() {
    return cutFromIbkr() ? Reachability.UNREACHABLE : username.reach();
  }

  GatewayStatus status(Duration clockOffset) {
    ProcessState seen = hung && process == ProcessState.LISTENING ? ProcessState.STARTING : process;
    SessionState session = session();
    return new GatewayStatus(
            seen, session, "simulated", Optional.of(clockOffset), machine.shutOutUntil())
        .with(wronglySet() ? new SettingsCheck("", "", "it is read-only") : SettingsCheck.AGREES)
        .withByOwner(byOwner)
        .withConnectionTrouble(connectionTrouble.filter(_ -> session == SessionState.ESTABLISHED))
        .withObstacle(
            Optional.of(StandbyObstacle.TRIAL_FAILED.because("no browser"))
                .filter(_ -> trialFails));
  }

  private SessionState session() {
    if (process == ProcessState.STOPPED) {
      return SessionState.LOGGED_OUT;
    }
    if (!answers() || !username.up) {
      return SessionState.UNKNOWN;
    }
    if (!signedOn) {
      return SessionState.LOGGED_OUT;
    }
    if (machine.refusedByIbkr() || !reachesIbkr()) {
      return SessionState.UNKNOWN;
    }
    if (username.holds(this)) {
      return SessionState.ESTABLISHED;
    }
    return displaced ? SessionState.COMPETING : SessionState.NOT_ESTABLISHED;
  }
}
