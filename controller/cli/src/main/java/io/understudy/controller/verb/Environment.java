package io.understudy.controller.verb;

import io.understudy.controller.client.Channels;
import io.understudy.controller.client.Context;
import io.understudy.controller.client.Pause;
import io.understudy.controller.output.Canvas;
import io.understudy.controller.output.Style;
import io.understudy.controller.output.Terminal;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Everything outside the program that a verb touches.
 *
 * @param variables the process environment
 * @param channels opens connections with the credentials of a context
 * @param interrupts runs actions when the user interrupts the program
 * @param noted the notices that this run has shown, so that it repeats none
 */
public record Environment(
    Map<String, String> variables,
    Path home,
    PrintStream out,
    PrintStream err,
    Terminal terminal,
    InstantSource clock,
    ZoneId zone,
    Function<Context, Channels> channels,
    Pause pause,
    Interrupts interrupts,
    Set<String> noted) {

  public Environment printingTo(PrintStream other) {
    return new Environment(
        variables, home, other, err, terminal, clock, zone, channels, pause, interrupts, noted);
  }

  /** Standard output for human readers. */
  public Canvas page() {
    return canvas(out, terminal.outIsScreen());
  }

  /** Standard error for human readers. */
  public Canvas notes() {
    return canvas(err, terminal.errIsScreen());
  }

  public Canvas canvas(PrintStream stream, boolean screen) {
    return new Canvas(
        stream,
        Style.wanted(screen, variables),
        screen ? terminal.columns() : Optional.empty(),
        zone);
  }

  /** Shows a message of this program beside the result. */
  public void tell(String sentence) {
    notes().text("understudy: " + sentence);
  }

  /** For work that a command does twice: first on a draft, to show its plan. */
  public void noteOnce(String line) {
    if (noted.add(line)) {
      notes().println(line);
    }
  }

  /** Runs an action when the process is interrupted. */
  @FunctionalInterface
  public interface Interrupts {
    /** Registers the action until the registration is closed. */
    Registration onInterrupt(Runnable message);
  }

  /** Ends the registration of an action. */
  @FunctionalInterface
  public interface Registration extends AutoCloseable {
    @Override
    void close();
  }
}
