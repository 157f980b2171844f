package io.understudy.node.input;

import io.understudy.node.config.NodeConfig;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports once that a single node's configuration file has become that of a larger cluster. */
public final class GrowthWatch {
  private static final Logger log = LoggerFactory.getLogger(GrowthWatch.class);

  private final Path file;
  private final Runnable onGrowth;
  private boolean seenBefore;
  private boolean reported;

  public GrowthWatch(Path file, Runnable onGrowth) {
    this.file = file;
    this.onGrowth = onGrowth;
  }

  /** It takes two checks in a row, because a half-written file may lack only {@code alone}. */
  public void check() {
    boolean seen = !reported && NodeConfig.allowsOtherNodes(file);
    boolean confirmed = seen && seenBefore;
    seenBefore = seen;
    if (confirmed) {
      reported = true;
      log.info("Found that the cluster grows file={}", file);
      onGrowth.run();
    }
  }
}
