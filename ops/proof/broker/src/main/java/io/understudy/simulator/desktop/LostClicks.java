package io.understudy.simulator.desktop;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Clicks in the configuration that have no effect, by the order {@code lose-clicks WHERE N}: on
 * {@code menu} nothing opens, on {@code ok} the dialog stays, and with {@code save} it closes and
 * keeps nothing. Safe for threads.
 */
final class LostClicks {
  private static final List<String> PLACES = List.of("menu", "ok", "save");

  private final Map<String, Integer> left = new HashMap<>();

  /** Returns whether the order was this one. */
  synchronized boolean obey(List<String> words) {
    boolean fits =
        words.size() == 3
            && words.getFirst().equals("lose-clicks")
            && PLACES.contains(words.get(1))
            && words.get(2).matches("[0-9]{1,9}");
    if (fits) {
      left.put(words.get(1), Integer.valueOf(words.get(2)));
    }
    return fits;
  }

  /** Counts a click there; returns whether it is lost. */
  synchronized boolean loses(String place) {
    int more = left.getOrDefault(place, 0);
    left.put(place, Math.max(more - 1, 0));
    return more > 0;
  }
}
