package io.understudy.settings.gateway;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The values of one gateway's keys: those of its file, and the defaults of the others. */
@Immutable
@SuppressWarnings("Immutable") // Only the reader adds values, before it returns them.
public final class GatewayValues {
  private final Duration selfFenceLead;
  private final Map<Key<?>, Object> values = new LinkedHashMap<>();
  private final Map<Key<?>, Object> written = new LinkedHashMap<>();
  private final Map<Key<?>, ImmutableMap<String, String>> byNode = new LinkedHashMap<>();

  GatewayValues(Duration selfFenceLead) {
    this.selfFenceLead = selfFenceLead;
  }

  /** The value of a key that this gateway uses, and that is required or has a default. */
  public <T> T get(Key<T> key) {
    return find(key).orElseThrow(() -> new IllegalArgumentException(key + " has no value"));
  }

  /** Empty if the key is not set and has no default, or if this gateway does not use it. */
  @SuppressWarnings("unchecked") // put() takes only a value of the key's type.
  public <T> Optional<T> find(Key<T> key) {
    return Optional.ofNullable((T) values.get(key));
  }

  /** The value if the file sets it, and never the daemon's default. */
  public <T> Optional<T> chosen(Key<T> key) {
    return written.containsKey(key) ? find(key) : Optional.empty();
  }

  /** None with keys, or with a tool that needs no operator. Any other tool counts as push. */
  public SecondFactor secondFactor() {
    boolean unattended = find(GatewayKeys.EXTERNAL_UNATTENDED).orElse(true);
    return find(GatewayKeys.SECOND_FACTOR)
        .orElse(unattended ? SecondFactor.NONE : SecondFactor.PUSH);
  }

  /** The keys for which {@code cluster.yaml} has a value for each node. */
  public ImmutableMap<Key<?>, ImmutableMap<String, String>> byNode() {
    return ImmutableMap.copyOf(byNode);
  }

  /** What the daemon of that node must be told: by key, a text, or lists and maps of texts. */
  public ImmutableMap<Key<?>, Object> forDaemon(String node) {
    ImmutableMap.Builder<Key<?>, Object> told = ImmutableMap.builder();
    written.forEach((key, tree) -> {
      if (key.acceptedIn(Dialect.DAEMON)) {
        told.put(key, tree);
      }
    });
    byNode.forEach((key, each) ->
        Optional.ofNullable(each.get(node)).ifPresent(value -> told.put(key, value)));
    return told.buildOrThrow();
  }

  Duration selfFenceLead() {
    return selfFenceLead;
  }

  <T> void put(Key<T> key, T value, boolean chosen) {
    values.put(key, value);
    if (chosen) {
      written.put(key, key.type().tree(value));
    }
  }

  void putByNode(Key<?> key, ImmutableMap<String, String> each) {
    byNode.put(key, each);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GatewayValues that
        && values.equals(that.values)
        && byNode.equals(that.byNode);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
