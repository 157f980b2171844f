package io.understudy.node.core.gateway;

import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One probe of a gateway, from the process up to the brokerage session. Each part that could not be
 * read is {@code UNKNOWN}; a probe never changes anything.
 *
 * @param process the gateway program
 * @param session what the gateway's own status says of the brokerage session
 * @param detail one sentence for people; never a secret
 * @param brokerClockOffset IBKR's clock (Date header) minus ours, where seen
 * @param shutOutUntil until when IBKR refuses everything from this machine's address, because there
 *     were too many requests (429); it is not asked before then. Present on a standby too
 * @param reach what the driver's probe says of IBKR, if this check included that probe
 * @param settings whether the program's own settings are the declared ones
 * @param openWindow the title of a window that can hold up orders; no decision depends on it
 * @param program empty for a driver without a program, and before the program's first start
 * @param obstacle present unless the last trial of a takeover succeeded; only a standby heeds it
 * @param restarts the program logs in again by itself, and the driver stops it at a limit of its
 *     own
 * @param byOwner only for a gateway in its owner's compose project
 * @param connectionTrouble only with the TWS API
 */
@Immutable
@RecordBuilder
public record GatewayStatus(
    ProcessState process,
    SessionState session,
    String detail,
    Optional<Duration> brokerClockOffset,
    Optional<Instant> shutOutUntil,
    Reachability reach,
    SettingsCheck settings,
    Optional<String> openWindow,
    Optional<ProgramReport> program,
    Optional<Reason> obstacle,
    boolean restarts,
    Optional<ComposeAct> byOwner,
    Tap tap,
    Optional<ConnectionTrouble> connectionTrouble)
    implements GatewayStatusBuilder.With {
  public static final GatewayStatus UNSEEN =
      new GatewayStatus(
          ProcessState.UNKNOWN,
          SessionState.UNKNOWN,
          "Not checked yet",
          Optional.empty(),
          Optional.empty());

  public GatewayStatus {
    detail = Sentence.cut(detail);
  }

  /** Without a probe of IBKR. */
  public GatewayStatus(
      ProcessState process,
      SessionState session,
      String detail,
      Optional<Duration> brokerClockOffset,
      Optional<Instant> shutOutUntil) {
    this(
        process,
        session,
        detail,
        brokerClockOffset,
        shutOutUntil,
        Reachability.UNKNOWN,
        SettingsCheck.AGREES,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty(),
        Tap.NONE,
        Optional.empty());
  }

  public GatewayStatus with(Reachability value) {
    return withReach(value);
  }

  public GatewayStatus with(SettingsCheck value) {
    return withSettings(value);
  }

  public GatewayStatus with(ProgramReport value) {
    return withProgram(value.ifAny());
  }

  public static GatewayStatus of(ProcessState process, SessionState session, String detail) {
    return new GatewayStatus(process, session, detail, Optional.empty(), Optional.empty());
  }

  /** The gateway program of this node. */
  public enum ProcessState {
    UNKNOWN,
    /** No process, port closed: harmless. */
    STOPPED,
    /** The process runs and does not answer (yet). */
    STARTING,
    /** The process answers on its port. */
    LISTENING
  }

  /** The brokerage session, by the action table of the gateway's reference. */
  public enum SessionState {
    /** Timeout, 5xx, 429: transient. Never a reason for a login; repeated 429 set shutOutUntil. */
    UNKNOWN,
    /** No single sign-on: logged out. */
    LOGGED_OUT,
    /** Logged in, and the brokerage session is lost or not up yet. */
    NOT_ESTABLISHED,
    /** Authenticated, connected, established, not competing: usable. */
    ESTABLISHED,
    /** Another login of the same username took or contends for the session. */
    COMPETING
  }

  /** Whether both say the same. IBKR's clock is measured to a second, and only a login uses it. */
  public boolean sameAs(GatewayStatus other) {
    return other.equals(withBrokerClockOffset(other.brokerClockOffset));
  }

  public boolean usable() {
    return session == SessionState.ESTABLISHED;
  }

  /** Whether the program is known not to hold or open a brokerage session. */
  public boolean harmless() {
    return process == ProcessState.STOPPED || session == SessionState.LOGGED_OUT;
  }
}
