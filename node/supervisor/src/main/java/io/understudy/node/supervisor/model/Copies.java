package io.understudy.node.supervisor.model;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changed copies of collections. They keep their order, so that a simulation repeats itself. */
public final class Copies {
  private Copies() {}

  public static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
    Map<K, V> copy = new LinkedHashMap<>(map);
    copy.put(key, value);
    return Collections.unmodifiableMap(copy);
  }

  public static <K, V> Map<K, V> without(Map<K, V> map, Predicate<K> unwanted) {
    Map<K, V> copy = new LinkedHashMap<>(map);
    return copy.keySet().removeIf(unwanted) ? Collections.unmodifiableMap(copy) : map;
  }

  /** Adds those that the list lacks. */
  public static <T> List<T> with(List<T> list, Collection<T> more) {
    return Stream.concat(list.stream(), more.stream()).distinct().toList();
  }

  public static <T> List<T> without(List<T> list, Predicate<T> unwanted) {
    return list.stream().filter(unwanted.negate()).toList();
  }
}
