package io.understudy.controller.apply;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.List;

/** Gathers what several hosts say, so that each notice gets one line. */
final class HostNotices {
  private final SetMultimap<String, String> hosts = LinkedHashMultimap.create();

  void add(String host, String notice) {
    hosts.put(notice, host);
  }

  /** Each begins with its hosts. They are in the order in which they were first added. */
  List<String> lines() {
    return hosts.keySet().stream()
        .map(notice -> String.join(", ", hosts.get(notice)) + ": " + notice)
        .toList();
  }
}
