package io.understudy.node.driver.ibgateway;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The program's configuration dialog, as the agent operates it. */
@FunctionalInterface
interface SettingsDialog {
  /** Three tries to set a value, and a visit that reads the last one back. */
  int VISITS_MAX = 4;

  /**
   * Opens the dialog, sets the controls and saves them.
   *
   * @return the values that they had when the dialog opened, without controls that it lacks
   */
  ImmutableMap<Control, String> visit(ImmutableList<Control> controls) throws DriverException;

  /**
   * Visits the dialog until it finds nothing to change, which is usually at once.
   *
   * @return the values that were read last
   */
  default ImmutableMap<Control, String> set(ImmutableList<Control> controls)
      throws DriverException {
    for (int visits = 1; ; visits++) {
      ImmutableMap<Control, String> found = visit(controls);
      if (visits == VISITS_MAX
          || found.entrySet().stream().noneMatch(it -> it.getKey().changes(it.getValue()))) {
        return found;
      }
    }
  }

  /** The dialog of that agent's program. The deadline is for all visits together. */
  static SettingsDialog of(
      AgentLink agent, Epoch epoch, Countdown deadline, BooleanSupplier isAborted) {
    return controls -> {
      String[] request =
          Stream.concat(
                  Stream.of(epoch.toString()),
                  controls.stream().flatMap(control -> control.request().stream()))
              .toArray(String[]::new);
      AgentLink.Reply reply = agent.ask(deadline, isAborted, "configure", request);
      if (!reply.done()) {
        throw DriverException.transientError(reply.text());
      }
      List<String> values = Splitter.on('\n').splitToList(reply.text());
      ImmutableMap.Builder<Control, String> found = ImmutableMap.builder();
      for (int i = 0; i < Math.min(controls.size(), values.size()); i++) {
        if (!values.get(i).equals("?")) {
          found.put(controls.get(i), values.get(i));
        }
      }
      return found.buildOrThrow();
    };
  }
}
