package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A state directory in memory. */
public final class FakeProhibitionStore implements ProhibitionStore {
  private final Map<GatewayId, ImmutableList<Prohibition>> saved = new ConcurrentHashMap<>();

  @Override
  public ImmutableList<Prohibition> load(GatewayId gateway) {
    return saved.getOrDefault(gateway, ImmutableList.of());
  }

  @Override
  public void save(GatewayId gateway, ImmutableList<Prohibition> held) {
    saved.put(gateway, held);
  }
}
