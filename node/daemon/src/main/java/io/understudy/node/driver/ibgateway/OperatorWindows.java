package io.understudy.node.driver.ibgateway;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.driver.ibgateway.IbGatewayHost.Running;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProgramWindows;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** IB Gateway's windows for an operator: the agent lists and presses, and x11vnc shows them. */
final class OperatorWindows implements ProgramWindows {
  private static final int LISTED_MAX = 20;
  private static final int TITLE_MAX = 100;

  private static final ImmutableSet<ShownWindow.Kind> ORDER_QUESTIONS =
      ImmutableSet.of(
          ShownWindow.Kind.ADVISOR_WARNING,
          ShownWindow.Kind.BLIND_TRADING,
          ShownWindow.Kind.CRYPTO_ORDER,
          ShownWindow.Kind.ORDER_CONFIRMATION);

  private record Listed(Window window, InputRule.Facts facts) {}

  private final IbGatewaySettings settings;
  private final GatewayFolder folder;
  private final IbGatewayHost host;
  private final Supplier<InputRule.Stage> stage;
  private volatile boolean viewed;

  OperatorWindows(
      IbGatewaySettings settings,
      GatewayFolder folder,
      IbGatewayHost host,
      Supplier<InputRule.Stage> stage) {
    this.settings = settings;
    this.folder = folder;
    this.host = host;
    this.stage = stage;
  }

  /** Whether an operator has a view open, and may be about to answer. */
  boolean isViewed() {
    return viewed;
  }

  /** The title of a window that can hold up orders, as the agent last reported; never waits. */
  Optional<String> holdingOrders() {
    return host.living().filter(_ -> stage.get() != InputRule.Stage.NO_SESSION).stream()
        .flatMap(program -> program.agent().showing().stream())
        .filter(window -> holdsOrders(window.kind(), window.entries()))
        .findFirst()
        .map(window -> window.title().isEmpty() ? "untitled" : window.title())
        .map(title -> Sentence.cut(settings.withoutUser().apply(title), TITLE_MAX));
  }

  /** An unknown window without a button asks nothing. */
  private static boolean holdsOrders(ShownWindow.Kind kind, List<String> buttons) {
    return ORDER_QUESTIONS.contains(kind)
        || (kind == ShownWindow.Kind.UNKNOWN && !buttons.isEmpty());
  }

  @Override
  public ImmutableList<Window> list() throws DriverException {
    return query(running(), settings.withoutUser()).reverse().stream()
        .limit(LISTED_MAX)
        .map(Listed::window)
        .collect(ImmutableList.toImmutableList());
  }

  @Override
  public boolean press(String name, String button, Lease lease, Consumer<Window> before)
      throws DriverException {
    requireNone(lease.obstacle());
    Running program = running();
    Listed listed =
        query(program, settings.withoutUser()).stream()
            .filter(each -> each.window().name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                DriverException.transientError(
                    "The window has closed or changed: `understudy gateway windows` lists the"
                        + " current ones"));
    ImmutableList<String> buttons = listed.window().buttons();
    if (!buttons.contains(button)) {
      throw DriverException.transientError(
          "The window has no such button (expected: "
              + (buttons.isEmpty() ? "none" : String.join(" or ", buttons))
              + ")");
    }
    requireNone(InputRule.press(stage.get(), listed.facts()).or(lease::obstacle));
    before.accept(listed.window());
    requireNone(lease.obstacle());
    Countdown deadline = Countdown.of(settings.timings().call());
    AgentLink.Reply reply = program.agent().ask(deadline, () -> false, "press", name, button);
    if (!reply.done() && !deadline.isOver() && program.agent().isAlive()) {
      throw DriverException.transientError(reply.text());
    }
    return reply.done();
  }

  @Override
  public View view(Lease lease, Consumer<String> ignored) throws DriverException {
    VncServer.requireInstalled();
    viewed = true;
    return new View() {
      @Override
      public Connection connect() throws DriverException {
        Running program = running();
        try {
          return new ViewerConnection(
              purpose ->
                  VncServer.start(purpose, program.display(), folder, settings.gateway().value()),
              () -> obstacle(program),
              lease,
              ignored);
        } catch (IOException e) {
          throw DriverException.transientError(String.valueOf(e.getMessage()), e);
        }
      }

      @Override
      public void close() {
        viewed = false;
      }
    };
  }

  private Optional<String> obstacle(Running program) {
    try {
      List<InputRule.Facts> windows =
          query(program, UnaryOperator.identity()).stream().map(Listed::facts).toList();
      return InputRule.view(stage.get(), windows);
    } catch (DriverException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Asks the agent for the windows that are open now. */
  private ImmutableList<Listed> query(Running program, UnaryOperator<String> mask)
      throws DriverException {
    AgentLink.Reply reply =
        program.agent().ask(Countdown.of(settings.timings().call()), () -> false, "windows");
    if (!reply.done()) {
      throw DriverException.transientError(reply.text());
    }
    return Splitter.on('\n')
        .omitEmptyStrings()
        .splitToStream(reply.text())
        .map(line -> listed(Splitter.on('\t').splitToList(line), mask))
        .collect(ImmutableList.toImmutableList());
  }

  private static Listed listed(List<String> fields, UnaryOperator<String> mask) {
    ShownWindow.Kind kind = ShownWindow.Kind.of(fields.get(1));
    ImmutableList<String> buttons = ImmutableList.copyOf(fields.subList(5, fields.size()));
    return new Listed(
        new Window(
            fields.get(0),
            Sentence.cut(mask.apply(fields.get(3)), TITLE_MAX),
            mask.apply(fields.get(4)),
            buttons,
            holdsOrders(kind, buttons)),
        new InputRule.Facts(kind, InputRule.Password.valueOf(Ascii.toUpperCase(fields.get(2)))));
  }

  private Running running() throws DriverException {
    return host.living()
        .orElseThrow(() -> DriverException.transientError("IB Gateway is not running"));
  }

  private static void requireNone(Optional<String> obstacle) throws DriverException {
    if (obstacle.isPresent()) {
      throw DriverException.transientError(obstacle.get());
    }
  }
}
