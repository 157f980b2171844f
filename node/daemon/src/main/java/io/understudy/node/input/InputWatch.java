package io.understudy.node.input;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.ports.UnusableInput;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the programs and ports of a daemon when it starts, and again while one of them is
 * unusable. It has a virtual thread of its own, because a disk may be slow: nothing waits for it.
 */
public final class InputWatch implements AutoCloseable {
  public static final Duration PAUSE = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(InputWatch.class);

  private final Supplier<ImmutableList<UnusableInput>> check;
  private final Consumer<ImmutableList<UnusableInput>> news;
  private final Duration pause;
  private final Thread thread;

  private InputWatch(
      Supplier<ImmutableList<UnusableInput>> check,
      Consumer<ImmutableList<UnusableInput>> news,
      Duration pause) {
    this.check = check;
    this.news = news;
    this.pause = pause;
    thread = Thread.ofVirtual().name("inputs").unstarted(this::run);
  }

  /**
   * Begins at once.
   *
   * @param news receives what is unusable, whenever that has changed
   */
  public static InputWatch start(
      Supplier<ImmutableList<UnusableInput>> check,
      Consumer<ImmutableList<UnusableInput>> news,
      Duration pause) {
    InputWatch watch = new InputWatch(check, news, pause);
    watch.thread.start();
    return watch;
  }

  private void run() {
    try {
      ImmutableList<UnusableInput> known = recheck(ImmutableList.of());
      while (!known.isEmpty()) {
        Thread.sleep(pause);
        known = recheck(known);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException bug) {
      log.error("Failed to check what the configuration refers to", bug);
    }
  }

  private ImmutableList<UnusableInput> recheck(ImmutableList<UnusableInput> known) {
    ImmutableList<UnusableInput> found = check.get();
    if (found.equals(known)) {
      return known;
    }
    for (UnusableInput input : found) {
      if (!known.contains(input)) {
        log.warn(
            "Found an unusable input gateway={} problem=\"{}\"", input.gateway(), input.sentence());
      }
    }
    if (found.isEmpty()) {
      log.info("Found all inputs usable");
    }
    news.accept(found);
    return found;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
