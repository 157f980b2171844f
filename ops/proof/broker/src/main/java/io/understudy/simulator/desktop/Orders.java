package io.understudy.simulator.desktop;

import io.understudy.simulator.desktop.Scenario.Moment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.swing.SwingUtilities;

/**
 * Carries out orders of a scenario or of the broker's control API:
 *
 * <ul>
 *   <li>{@code show WINDOW} opens one of {@code windows.txt}, and logs its answer; {@code ask
 *       WINDOW} at the beginning of a login also holds the login up until a button is pressed
 *   <li>{@code at-login ORDER} carries that out at each later login of this process, and {@code
 *       after-login ORDER} at its end; {@code dismiss} ends both, and closes the window that holds
 *       a login up
 *   <li>{@code set NAME VALUE} changes a setting of the scenario
 *   <li>{@code hang} stops the event thread and the API, {@code freeze} the event thread alone;
 *       {@code resume} ends both
 *   <li>{@code exit N}, {@code stubborn}: ends at once; ignores SIGTERM
 *   <li>those of {@link SessionSteps#obey}
 * </ul>
 */
final class Orders {
  private final Scenario scenario;
  private final NoticeTable notices;
  private final Predicate<List<String>> session;
  private final LauncherLog log;
  private final List<String> atLogin = new CopyOnWriteArrayList<>();
  private final List<String> afterLogin = new CopyOnWriteArrayList<>();
  private volatile Optional<Prompt> asking = Optional.empty();
  private volatile CountDownLatch frozen = new CountDownLatch(0);

  /** {@code session} carries out what concerns the session or the API. */
  Orders(Scenario scenario, NoticeTable notices, Predicate<List<String>> session, LauncherLog log) {
    this.log = log;
    this.scenario = scenario;
    this.notices = notices;
    this.session = session;
  }

  /** Carries out what the scenario wants at that moment; waits only for an {@code ask}. */
  void schedule(Moment moment) throws InterruptedException {
    if (moment == Moment.LOGIN) {
      atLogin.forEach(this::obey);
    } else if (moment == Moment.MAIN) {
      afterLogin.forEach(this::obey);
    }
    for (Scenario.Timed timed : scenario.orders(moment)) {
      if (timed.after().isZero()) {
        obey(timed.order());
      } else {
        var _ =
            Thread.ofVirtual()
                .name("order")
                .start(() -> {
                  LockSupport.parkNanos(timed.after().toNanos());
                  obey(timed.order());
                });
      }
    }
  }

  void obey(String order) {
    List<String> words = List.of(order.split(" ", 3));
    String argument = words.size() > 1 ? words.get(1) : "";
    switch (words.getFirst()) {
      case "show" -> {
        var _ = show(argument);
      }
      case "ask" -> show(argument).ifPresent(this::ask);
      case "dismiss" -> {
        atLogin.clear();
        afterLogin.clear();
        asking.ifPresent(prompt -> prompt.answer(Prompt.CLOSED));
      }
      case "at-login" -> atLogin.add(order.substring(words.getFirst().length()).strip());
      case "after-login" -> afterLogin.add(order.substring(words.getFirst().length()).strip());
      case "set" -> {
        if (!scenario.add(words.toArray(String[]::new))) {
          System.err.println("Ignored an unknown setting: " + order);
        }
      }
      case "freeze" -> freeze();
      case "hang" -> {
        freeze();
        var _ = session.test(List.of("api", "mute"));
      }
      case "resume" -> {
        frozen.countDown();
        var _ = session.test(List.of("api", "none"));
      }
      case "exit" -> Runtime.getRuntime().halt(argument.isEmpty() ? 1 : Integer.parseInt(argument));
      case "stubborn" -> Runtime.getRuntime().addShutdownHook(new Thread(Orders::stay, "stubborn"));
      default -> {
        if (!session.test(words)) {
          System.err.println("Ignored an unknown order: " + order);
        }
      }
    }
  }

  private Optional<Prompt> show(String name) {
    Optional<Prompt> shown = notices.show(name);
    if (shown.isEmpty()) {
      System.err.println(
          "No window is called " + name + " (expected one of: " + notices.names() + ")");
    }
    shown.ifPresent(prompt ->
        Thread.ofVirtual()
            .name("notice")
            .start(() -> log.info("Window " + name + " got: " + await(prompt))));
    return shown;
  }

  private void ask(Prompt prompt) {
    asking = Optional.of(prompt);
    var _ = await(prompt);
  }

  private static String await(Prompt prompt) {
    try {
      return prompt.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Prompt.CLOSED;
    }
  }

  private void freeze() {
    CountDownLatch end = new CountDownLatch(1);
    frozen = end;
    SwingUtilities.invokeLater(() -> {
      try {
        end.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** A shutdown hook that does not end keeps the whole program: only SIGKILL ends it. */
  private static void stay() {
    while (true) {
      LockSupport.park();
    }
  }
}
