package io.understudy.node.spi;

import io.understudy.node.core.gateway.Tap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The core's part of a login: hands out the codes it was given, then no more. */
public final class PlayedConversation implements LoginConversation {
  private final Deque<String> codes;
  private final List<String> sentences = new CopyOnWriteArrayList<>();
  private final AtomicInteger checks = new AtomicInteger();
  private volatile Tap tap = Tap.NONE;
  private volatile Runnable beforeCode = () -> {};
  private volatile Runnable atCheck = () -> {};
  private volatile int entitledChecks = Integer.MAX_VALUE;

  public PlayedConversation(String... codes) {
    this.codes = new ArrayDeque<>(Arrays.asList(codes));
  }

  /** Entitled for that many checks and not after. */
  public PlayedConversation entitledFor(int count) {
    entitledChecks = count;
    return this;
  }

  /** Does that before it hands out a code. */
  public PlayedConversation beforeCode(Runnable action) {
    beforeCode = action;
    return this;
  }

  /** Does that whenever it is asked whether the login may go on. */
  public PlayedConversation atCheck(Runnable action) {
    atCheck = action;
    return this;
  }

  public List<String> sentences() {
    return sentences;
  }

  public Tap tap() {
    return tap;
  }

  @Override
  public void awaits(Tap value) {
    tap = value;
  }

  public int checks() {
    return checks.get();
  }

  @Override
  public Secret requestCode(Duration timeout) throws LoginAbandoned {
    if (codes.isEmpty()) {
      throw new LoginAbandoned("No further code may be submitted in this login");
    }
    beforeCode.run();
    return Secret.of(codes.removeFirst());
  }

  @Override
  public void checkEntitled() throws LoginAbandoned {
    atCheck.run();
    if (checks.incrementAndGet() > entitledChecks) {
      throw new LoginAbandoned("The lease has ended");
    }
  }

  @Override
  public void progress(String sentence) {
    sentences.add(sentence);
  }
}
