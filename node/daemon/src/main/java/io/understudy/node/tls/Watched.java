package io.understudy.node.tls;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.time.Instant;

/** Something that needs a regular check. */
@FunctionalInterface
public interface Watched {
  /** Called by one thread at a time. Does not throw for problems with a file. */
  void check(Instant now);

  /** The files whose change calls for a check. */
  default ImmutableList<Path> files() {
    return ImmutableList.of();
  }
}
