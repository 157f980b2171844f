package io.understudy.node.driver.zookeeper;

import io.understudy.node.spi.CoordinationDriver;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.watch.PersistentWatcher;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;

/**
 * Reports that something under the root changed, at most once per read: a transaction of four
 * records is one reason to read, together with everything that happens before that read begins. The
 * node's own renewals and the record of interruptions do not count. Curator sets the watch again in
 * every new session; that counts as a change, since one may have been missed.
 */
final class ChangeWatch {
  private final PersistentWatcher watcher;
  private final String ownRecord;
  private final CoordinationDriver.Listener listener;
  private final AtomicBoolean announced = new AtomicBoolean();

  ChangeWatch(
      CuratorFramework curator,
      String root,
      String ownRecord,
      CoordinationDriver.Listener listener) {
    this.watcher = new PersistentWatcher(curator, root, true);
    this.ownRecord = ownRecord;
    this.listener = listener;
  }

  void start() {
    watcher.getListenable().addListener(this::changed);
    watcher.getResetListenable().addListener(this::announce);
    watcher.start();
  }

  /** Reports the next change again. */
  void readBegins() {
    announced.set(false);
  }

  private void changed(WatchedEvent event) {
    boolean ownRenewal =
        event.getType() == EventType.NodeDataChanged && ownRecord.equals(event.getPath());
    if (event.getType() != EventType.None
        && !ownRenewal
        && !InterruptionPaths.isOne(event.getPath())) {
      announce();
    }
  }

  private void announce() {
    if (announced.compareAndSet(false, true)) {
      listener.changed();
    }
  }
}
