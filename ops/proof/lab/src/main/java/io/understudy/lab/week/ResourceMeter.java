package io.understudy.lab.week;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.math.Quantiles;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabWorld;
import io.understudy.lab.cluster.ZooKeeperEnsemble;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.PrivateFiles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures from outside what a daemon or a ZooKeeper server uses.
 *
 * @param details gets each process's objects by class, which show what has grown
 * @param undisturbed the host whose heaps are not counted, because a count collects their garbage
 */
record ResourceMeter(LabCluster cluster, Trading trading, Path details, String undisturbed) {
  private static final int KILO = 1024;

  /** Connections come and go, so their median counts. They span a visitor's stay. */
  private static final int READINGS = 40;

  private static final Duration READING_PAUSE = Duration.ofMillis(200);

  Map<Resource, Long> ofDaemon(LabNode node) {
    Map<Resource, Long> used = ofProcess(node.id(), node.daemon(), READINGS);
    Path state = LabWorld.stateDirectory(cluster.directory(), node.id(), LabCluster.NAME);
    long journal = size(state.resolve("journal"));
    used.put(Resource.JOURNAL, journal / KILO);
    used.put(Resource.STATE, (size(state) - journal) / KILO);
    return used;
  }

  Map<Resource, Long> ofServer(String host) {
    ZooKeeperEnsemble zookeeper = cluster.zookeeper();
    Map<Resource, Long> used = ofProcess(host, zookeeper.server(host), 1);
    used.remove(Resource.ORDERS);
    used.put(Resource.RECORDS, zookeeper.statistic(host, "zk_znode_count"));
    used.put(Resource.RECORDS_SIZE, zookeeper.statistic(host, "zk_approximate_data_size") / KILO);
    used.put(
        cluster.settings().speaksTws() ? Resource.DATA : Resource.DATA_WITH_REST,
        size(zookeeper.dataOf(host)) / KILO);
    return used;
  }

  /** The heap comes last, because its collection would close files that the process has lost. */
  private Map<Resource, Long> ofProcess(String host, LabProcess process, int readings) {
    Path proc = Path.of("/proc", Long.toString(process.pid()));
    Map<Resource, Long> used = new EnumMap<>(Resource.class);
    ListMultimap<Resource, Integer> read = ArrayListMultimap.create();
    for (int i = 0; i < readings; i++) {
      read.put(Resource.THREADS, entries(proc.resolve("task")).size());
      read.put(Resource.FILES, entries(proc.resolve("fd")).size());
      read.put(Resource.CHILDREN, process.children().size());
      trading.goOnFor(READING_PAUSE);
    }
    read.asMap()
        .forEach((resource, all) -> used.put(resource, (long) Quantiles.median().compute(all)));
    used.put(Resource.MEMORY, process.residentKilobytes() / KILO);
    used.put(Resource.LOG, size(process.log()) / KILO);
    if (!host.equals(undisturbed)) {
      HeapHistogram heap = heapOf(process);
      used.put(Resource.HEAP, heap.liveBytes() / KILO);
      used.put(Resource.HEAP_BESIDES_ORDERS, heap.bytesBesidesOrders() / KILO);
      used.put(Resource.ORDERS, heap.rememberedOrders());
    }
    return used;
  }

  /** The JVM collects all garbage before it counts. */
  private HeapHistogram heapOf(LabProcess process) {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    String histogram =
        Finished.outputOf(
            List.of(jcmd.toString(), Long.toString(process.pid()), "GC.class_histogram"));
    PrivateFiles.write(details.resolve(process.name().replace(' ', '-') + ".txt"), histogram);
    return new HeapHistogram(histogram);
  }

  /** A file that is removed meanwhile counts as empty. */
  private static long size(Path path) {
    if (Files.isSymbolicLink(path)) {
      return 0;
    }
    return path.toFile().length()
        + entries(path).stream().mapToLong(entry -> size(entry.toPath())).sum();
  }

  private static List<File> entries(Path folder) {
    File[] entries = folder.toFile().listFiles();
    return entries == null ? List.of() : List.of(entries);
  }
}
