package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The ZooKeeper servers. A server's id is assigned once and never reused for another host: two
 * hosts with the same id could both be counted, and two majorities could exist at the same time.
 *
 * @param ids by host id, of every host that ever voted
 * @param voters tunnel address by host id, of those that were rendered last
 * @param late those that must not vote without data, by host id: together with the other new ones
 *     they would be a majority that knows nothing of what the first server has stored
 */
@Immutable
record Ensemble(
    ImmutableSortedMap<String, Integer> ids,
    ImmutableSortedMap<String, String> voters,
    ImmutableSortedSet<String> late) {
  static final Ensemble NONE =
      new Ensemble(ImmutableSortedMap.of(), ImmutableSortedMap.of(), ImmutableSortedSet.of());

  Ensemble {
    if (ImmutableSet.copyOf(ids.values()).size() != ids.size()) {
      throw new IllegalArgumentException("two hosts with one server id");
    }
  }

  Ensemble withId(String host, int id) {
    return new Ensemble(with(ids, host, id), voters, late);
  }

  Ensemble withVoter(String host, String address) {
    return new Ensemble(ids, with(voters, host, address), late);
  }

  Ensemble withLate(String host) {
    return new Ensemble(
        ids, voters, ImmutableSortedSet.<String>naturalOrder().addAll(late).add(host).build());
  }

  /**
   * With the voters of the cluster file. New ones get the ids that follow, in the order of {@link
   * ClusterFile#voters}.
   */
  Ensemble of(ClusterFile cluster) {
    Ensemble after = new Ensemble(ids, voters(cluster), late);
    if (growsFromOne(cluster)) {
      for (Host voter :
          cluster.voters().stream()
              .filter(each -> !voters.containsKey(each.id()))
              .skip(cluster.voters().size() / 2)
              .toList()) {
        after = after.withLate(voter.id());
      }
    }
    int last = ids.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    for (Host voter : cluster.voters()) {
      if (!ids.containsKey(voter.id())) {
        last++;
        after = after.withId(voter.id(), last);
      }
    }
    return after;
  }

  /** Whether the servers' list would change. */
  boolean changesWith(ClusterFile cluster) {
    return !voters.isEmpty() && !voters.equals(voters(cluster)) && !growsFromOne(cluster);
  }

  /**
   * Whether the only voter gets others beside it. While it does not know them it decides alone, and
   * without it they are no majority that votes.
   */
  private boolean growsFromOne(ClusterFile cluster) {
    ImmutableSortedMap<String, String> next = voters(cluster);
    return voters.size() == 1 && next.size() > 1 && next.entrySet().containsAll(voters.entrySet());
  }

  /** Why a change of voters is refused. */
  String refusal(ClusterFile cluster) {
    return "The voting hosts differ from those rendered last (%s; now: %s), and while some ZooKeeper servers know the old list and others the new one, two majorities could decide at the same time: run `understudy pause`, stop understudyd on all nodes and understudy-zookeeper on all former voters, render with --change-voters, install on all hosts, then start ZooKeeper and after it the daemons. See \"Replace or add a voting host\" in docs/reference/cluster-file.md."
        .formatted(described(voters), described(voters(cluster)));
  }

  /** The ids of the cluster's voters, lowest first. */
  ImmutableMap<String, Integer> serverIds() {
    return ids.entrySet().stream()
        .filter(entry -> voters.containsKey(entry.getKey()))
        .sorted(Map.Entry.comparingByValue())
        .collect(ImmutableMap.toImmutableMap(entry -> entry.getKey(), entry -> entry.getValue()));
  }

  private static ImmutableSortedMap<String, String> voters(ClusterFile cluster) {
    return cluster.voters().stream()
        .collect(
            ImmutableSortedMap.toImmutableSortedMap(String::compareTo, Host::id, Host::address));
  }

  private static String described(ImmutableSortedMap<String, String> voters) {
    return voters.entrySet().stream()
        .map(entry -> entry.getKey() + " at " + entry.getValue())
        .collect(Collectors.joining(", "));
  }

  private static <V> ImmutableSortedMap<String, V> with(
      ImmutableSortedMap<String, V> map, String key, V value) {
    TreeMap<String, V> changed = new TreeMap<>(map);
    changed.put(key, value);
    return ImmutableSortedMap.copyOfSorted(changed);
  }
}
