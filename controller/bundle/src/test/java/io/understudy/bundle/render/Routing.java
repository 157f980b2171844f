package io.understudy.bundle.render;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Plays an Alertmanager with a bundle's routes, inhibitions and retention, because the real one
 * cannot be given another clock. It follows {@code Route.Match}, {@code Inhibitor.Mutes}, {@code
 * DedupStage} and {@code nflog.Log} of version 0.25, for channels that also get the ends of alerts.
 * A group's waiting times are left out. An alert is the map of its labels.
 */
final class Routing {
  private static final Pattern MATCHER = Pattern.compile("(\\w+)=(~?)\"(.*)\"");
  private static final ImmutableSet<String> KNOWN_KEYS =
      ImmutableSet.of(
          "receiver",
          "matchers",
          "continue",
          "routes",
          "group_by",
          "group_wait",
          "group_interval",
          "repeat_interval");

  /** A route with what it inherits. */
  record Route(String path, String receiver, ImmutableSet<String> groupBy, Duration repeat) {}

  record Message(
      Instant at,
      String receiver,
      ImmutableSet<ImmutableMap<String, String>> firing,
      ImmutableSet<ImmutableMap<String, String>> resolved) {}

  private record Group(Route route, ImmutableMap<String, String> labels) {}

  private final Map<String, Object> config;
  private final Duration retention;
  private final Map<Group, Message> sent = new HashMap<>();
  private ImmutableSet<ImmutableMap<String, String>> before = ImmutableSet.of();

  Routing(Bundle bundle) {
    config = RuleFile.yaml(Rendered.file(bundle, AlertmanagerConf.CONFIG));
    Matcher given =
        Pattern.compile("--data.retention=(\\S+)")
            .matcher(Rendered.file(bundle, "/etc/systemd/system/" + MonitoringUnits.ALERTMANAGER));
    retention = RuleFile.duration(given.find() ? given.group(1) : "120h");
  }

  ImmutableList<Route> routes(Map<String, String> alert) {
    return routes(RuleFile.map(config, "route"), Map.of(), "", alert);
  }

  /** The time between two messages of an alert that lasts. */
  Duration repetition(Route route) {
    return Comparators.min(route.repeat(), retention);
  }

  /** Takes all alerts that fire at the next moment. */
  ImmutableList<Message> messages(Instant now, ImmutableSet<ImmutableMap<String, String>> firing) {
    SetMultimap<Group, ImmutableMap<String, String>> groups = LinkedHashMultimap.create();
    for (ImmutableMap<String, String> alert : Sets.union(before, firing)) {
      if (!isInhibited(alert, firing)) {
        for (Route route : routes(alert)) {
          var shared = ImmutableMap.copyOf(Maps.filterKeys(alert, route.groupBy()::contains));
          groups.put(new Group(route, shared), alert);
        }
      }
    }
    before = firing;
    ImmutableList.Builder<Message> messages = ImmutableList.builder();
    for (Group group : groups.keySet()) {
      Message message =
          new Message(
              now,
              group.route().receiver(),
              Sets.intersection(groups.get(group), firing).immutableCopy(),
              Sets.difference(groups.get(group), firing).immutableCopy());
      if (isNews(group, message)) {
        sent.put(group, message);
        messages.add(message);
      }
    }
    return messages.build();
  }

  private boolean isNews(Group group, Message message) {
    Message last = sent.get(group);
    if (last == null || !message.at().isBefore(last.at().plus(retention))) {
      return !message.firing().isEmpty();
    }
    if (message.firing().isEmpty()) {
      return !last.firing().isEmpty();
    }
    return !last.firing().containsAll(message.firing())
        || !last.resolved().containsAll(message.resolved())
        || !message.at().isBefore(last.at().plus(group.route().repeat()));
  }

  private boolean isInhibited(Map<String, String> alert, Set<ImmutableMap<String, String>> firing) {
    return RuleFile.list(config, "inhibit_rules").stream()
        .filter(rule -> matches(rule, "target_matchers", alert))
        .anyMatch(rule ->
            firing.stream()
                .filter(source -> matches(rule, "source_matchers", source))
                .anyMatch(source ->
                    texts(rule, "equal").stream()
                        .allMatch(label -> value(source, label).equals(value(alert, label)))));
  }

  private static ImmutableList<Route> routes(
      Map<String, Object> node,
      Map<String, Object> inherited,
      String path,
      Map<String, String> alert) {
    assertThat(KNOWN_KEYS).as("the keys that are played").containsAll(node.keySet());
    if (!matches(node, "matchers", alert)) {
      return ImmutableList.of();
    }
    Map<String, Object> own = new HashMap<>(inherited);
    own.putAll(node);
    String here = path + "/" + texts(node, "matchers");
    ImmutableList.Builder<Route> below = ImmutableList.builder();
    if (node.containsKey("routes")) {
      for (Map<String, Object> child : RuleFile.list(node, "routes")) {
        ImmutableList<Route> found = routes(child, own, here, alert);
        below.addAll(found);
        if (!found.isEmpty() && !Boolean.TRUE.equals(child.get("continue"))) {
          break;
        }
      }
    }
    ImmutableList<Route> found = below.build();
    return found.isEmpty()
        ? ImmutableList.of(
            new Route(
                here,
                RuleFile.text(own, "receiver"),
                ImmutableSet.copyOf(texts(own, "group_by")),
                RuleFile.duration(RuleFile.text(own, "repeat_interval"))))
        : found;
  }

  private static boolean matches(Map<String, Object> node, String key, Map<String, String> alert) {
    return texts(node, key).stream()
        .allMatch(text -> {
          Matcher parts = MATCHER.matcher(text);
          if (!parts.matches()) {
            throw new AssertionError("A matcher that is not played: " + text);
          }
          String value = value(alert, parts.group(1));
          return parts.group(2).isEmpty()
              ? value.equals(parts.group(3))
              : value.matches(parts.group(3));
        });
  }

  static String value(Map<String, String> alert, String label) {
    return alert.getOrDefault(label, "");
  }

  private static ImmutableList<String> texts(Map<String, Object> node, String key) {
    return node.get(key) instanceof List<?> list
        ? list.stream().map(String::valueOf).collect(toImmutableList())
        : ImmutableList.of();
  }
}
