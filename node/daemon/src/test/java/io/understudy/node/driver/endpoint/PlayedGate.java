package io.understudy.node.driver.endpoint;

import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIntake;

/** A trading gate that a test opens and shuts. It begins open. */
public final class PlayedGate implements Endpoint.Gate {
  @Override
  public OrderHold orders() {
    return () -> hold.hold();
  }

  public static final String REASON = "an operator has halted trading";

  private long openings = 1;
  private volatile boolean halts = true;
  private volatile boolean shutByHalt;
  private volatile long opening = 1;
  private volatile boolean refusesOrders;

  private volatile OrderHold hold = OrderHold.NONE;
  private volatile OrderIntake intake = OrderIntake.NONE;

  public void holdWith(OrderHold value) {
    hold = value;
  }

  public void accountIn(OrderIntake value) {
    intake = value;
  }

  @Override
  public OrderIntake intake() {
    return intake;
  }

  public void refuseOrders(boolean value) {
    refusesOrders = value;
  }

  @Override
  public boolean refusesOrders() {
    return refusesOrders || intake.readsOnly();
  }

  /** Opens it for reads until a verdict. */
  public void compare() {
    halts = false;
    intake =
        new OrderIntake() {
          @Override
          public boolean readsOnly() {
            return true;
          }
        };
  }

  @Override
  public boolean isHalted() {
    return shutByHalt || (halts && intake.readsOnly());
  }

  public synchronized void open() {
    shutByHalt = false;
    opening = ++openings;
  }

  /** As with {@code on-halt: shut}. */
  public void halt() {
    shutByHalt = true;
    shut();
  }

  public void shut() {
    opening = 0;
  }

  @Override
  public long opening() {
    return opening;
  }

  @Override
  public String reason() {
    return REASON;
  }
}
