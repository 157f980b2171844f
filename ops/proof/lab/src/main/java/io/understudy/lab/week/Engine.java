package io.understudy.lab.week;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.fault.ForeignClient;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The trading engine, {@code engine.cjs}, as a process on the operator's host. One thread. */
final class Engine {
  private static final JsonMapper JSON = new JsonMapper();

  /** At 180 USD, so many shares exceed IB Gateway's default limit of 100,000 USD for an order. */
  private static final int ABOVE_PRECAUTION = 600;

  private final LabProcess process;
  private EngineLog log = EngineLog.EMPTY;

  private Engine(LabProcess process) {
    this.process = process;
  }

  /** Fails before a cluster is started in vain. */
  static void checkLibrary(Driver driver) {
    if (driver.speaksTws()) {
      ForeignClient.checkInstalled(Installation.find().root());
    }
  }

  static Engine start(LabCluster cluster, int seed) {
    ObjectNode settings = JSON.createObjectNode();
    if (cluster.settings().speaksTws()) {
      settings.put("shares", ABOVE_PRECAUTION);
    }
    settings.putRawValue("books", new RawValue(LabPositions.expected()));
    return start(cluster, seed, "engine", settings);
  }

  /**
   * @param name of its files
   * @param settings what it trades, and its books at first
   */
  static Engine start(LabCluster cluster, long seed, String name, ObjectNode settings) {
    settings.put("api", cluster.settings().speaksTws() ? "tws" : "rest");
    settings.put("account", LabCluster.ACCOUNT).put("seed", Math.abs(seed));
    settings.put("authority", cluster.authority().toString());
    for (LabNode node : cluster.nodes()) {
      ObjectNode relay = settings.withArrayProperty("nodes").addObject();
      relay.put("name", node.id()).put("host", node.host().address());
      relay.put("port", node.endpoints().relay());
      if (cluster.settings().books() == LabSettings.Books.ON_EACH_NODE) {
        relay.put("leader", "http://" + node.endpoints().httpAddress() + "/leader");
        relay.put("books", cluster.expectedPositions(node).toString());
      }
    }
    Path file =
        PrivateFiles.write(cluster.directory().resolve(name + ".json"), settings.toString());
    ImmutableList<String> command =
        ImmutableList.<String>builder()
            .addAll(ForeignClient.node(Installation.find().root(), Engine.class, "engine.cjs"))
            .add(file.toString())
            .build();
    return new Engine(
        cluster
            .processes()
            .start("the " + name, command, cluster.directory().resolve(name + ".log")));
  }

  /** What it has done so far. */
  EngineLog log() {
    if (!process.isAlive()) {
      throw new LabException("The engine has ended" + process.last());
    }
    try {
      log = log.grownTo(Files.readString(process.log()));
      return log;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + process.log(), e);
    }
  }

  void stop() {
    process.kill();
  }

  /** It sends nothing new, and prints its resting orders. */
  void idle() {
    Signals.send("HUP", ImmutableList.of(process.pid()));
  }

  void moveToNextRelay() {
    Signals.send("USR2", ImmutableList.of(process.pid()));
  }
}
