package io.understudy.node.input;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.tls.Watched;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports once that a single node's configuration file has become that of a larger cluster. */
public final class GrowthWatch implements Watched {
  private static final Logger log = LoggerFactory.getLogger(GrowthWatch.class);

  private final Path file;
  private final Runnable onGrowth;
  private boolean reported;

  public GrowthWatch(Path file, Runnable onGrowth) {
    this.file = file;
    this.onGrowth = onGrowth;
  }

  @Override
  public void check(Instant now) {
    if (!reported && NodeConfig.allowsOtherNodes(file)) {
      reported = true;
      log.info("Found that the cluster grows file={}", file);
      onGrowth.run();
    }
  }

  @Override
  public ImmutableList<Path> files() {
    return ImmutableList.of(file);
  }
}
