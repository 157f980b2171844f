package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.TradingEngine;
import io.understudy.lab.trading.TradingLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;

/** A trading client at the relay of each node, on the host of the trading engine. */
final class HostsTrading {
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(3);

  private final ImmutableMap<String, Path> logs;

  private HostsTrading(ImmutableMap<String, Path> logs) {
    this.logs = logs;
  }

  static HostsTrading start(
      LabProcesses processes,
      HostsWorld world,
      DebianHost engine,
      ImmutableList<DebianHost> nodes,
      int relayPort,
      TradingEngine.Reach reach) {
    Path folder = PrivateFiles.directory(world.folder().resolve("trading-on-" + engine.id()));
    return new HostsTrading(
        Maps.toMap(
            nodes.stream().map(DebianHost::id).toList(),
            id -> {
              Path log = folder.resolve(id + ".log");
              create(log);
              var _ =
                  processes.start(
                      "the trading client of " + id,
                      engine.network(),
                      JavaCommand.of("-Xmx48m")
                          .classPath(System.getProperty("java.class.path"))
                          .main(
                              TradingEngine.class.getName(),
                              world.byId(id).tunnelAddress(),
                              Integer.toString(relayPort),
                              reach.name()),
                      log);
              return log;
            }));
  }

  TradingLog at(DebianHost node) {
    return TradingLog.read(Objects.requireNonNull(logs.get(node.id())));
  }

  /** The longest time between two answers in a row, through any node, after the given time. */
  Duration longestPause(long afterNanos) {
    return new TradingLog(
            logs.values().stream()
                .flatMap(log -> TradingLog.read(log).after(afterNanos).answers().stream())
                .sorted(Comparator.comparingLong(TradingLog.Answer::at))
                .collect(ImmutableList.toImmutableList()))
        .longestPause();
  }

  /** The time of the first answer through the node after that one, by System.nanoTime. */
  long awaitFirst(DebianHost node, long afterNanos) {
    if (!Waiting.until(ANSWER_LIMIT, () -> at(node).after(afterNanos).first().isPresent())) {
      throw new LabException(
          "No trading client got an answer through %s within %d s"
              .formatted(node.id(), ANSWER_LIMIT.toSeconds()));
    }
    return at(node).after(afterNanos).first().orElseThrow().at();
  }

  private static void create(Path file) {
    try {
      var _ = Files.writeString(file, "");
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }
}
