package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;

/** Keeps the prohibitions that a node holds across a restart. Called by one thread at a time. */
public interface ProhibitionStore {
  /**
   * What an earlier run has saved. Never fails: what cannot be read is returned as a prohibition
   * whose reason says so. Also reserves the space for a later {@link #save}.
   */
  ImmutableList<Prohibition> load(GatewayId gateway);

  /** Replaces what is saved for the gateway. When it returns, that survives a loss of power. */
  void save(GatewayId gateway, ImmutableList<Prohibition> held) throws DriverException;
}
