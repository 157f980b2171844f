package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The programs that raise and send alerts on one node. Any thread may call; each call ends within a
 * few seconds, also if a program hangs.
 */
public interface Monitoring {
  /** Finds the monitoring of all nodes, as it is installed now. */
  @FunctionalInterface
  interface Source {
    /** That of this node comes first. Empty if the cluster has no channel for alerts. */
    ImmutableList<Monitoring> find() throws DriverException;
  }

  /** A condition on a label of an alert. */
  @Immutable
  record Matcher(String label, String value, boolean regex, boolean equal) {
    @Override
    public String toString() {
      String operator = equal ? (regex ? "=~" : "=") : (regex ? "!~" : "!=");
      return label + operator + '"' + value + '"';
    }
  }

  /** Holds back the alerts that meet all of its matchers. */
  @Immutable
  record Silence(ImmutableSet<Matcher> matchers, Instant endsAt, String author, String comment) {}

  /**
   * A silence that has not ended.
   *
   * @param active false if it begins later
   */
  @Immutable
  record StoredSilence(String id, Silence silence, boolean active) {}

  /** One instance of an alert. */
  @Immutable
  record Alert(ImmutableMap<String, String> labels) {
    public String name() {
      return label("alertname");
    }

    /** Empty if it has no such label. */
    public String label(String name) {
      return labels.getOrDefault(name, "");
    }
  }

  /**
   * An alert that has not ended.
   *
   * @param inhibitedBy an alert that holds it back, if any does
   */
  @Immutable
  record FiringAlert(Alert alert, boolean silenced, Optional<Alert> inhibitedBy) {}

  NodeId node();

  /** The severities of all alerts that this node has rules for, by their names. */
  ImmutableSetMultimap<String, String> rules() throws DriverException;

  ImmutableList<FiringAlert> firing() throws DriverException;

  ImmutableList<StoredSilence> silences() throws DriverException;

  /** Adds a silence that begins at once. */
  void add(Silence silence) throws DriverException;

  /** Ends the silence of that id; it may have ended already. */
  void end(String id) throws DriverException;
}
