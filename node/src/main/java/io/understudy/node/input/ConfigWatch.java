package io.understudy.node.input;

import com.google.common.collect.ImmutableList;
import io.understudy.node.tls.Watched;
import io.understudy.settings.ConfigException;
import io.understudy.settings.SettingsFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports once that the configuration file no longer has the text with which the daemon began. */
public final class ConfigWatch implements Watched {
  private static final Logger log = LoggerFactory.getLogger(ConfigWatch.class);

  private final Path file;
  private final String loaded;
  private final Runnable onChange;
  private boolean reported;

  public ConfigWatch(Path file, String loaded, Runnable onChange) {
    this.file = file;
    this.loaded = loaded;
    this.onChange = onChange;
  }

  @Override
  public void check(Instant now) {
    if (!reported && !read().equals(Optional.of(loaded))) {
      reported = true;
      log.info("Found a changed configuration, which the next start will use file={}", file);
      onChange.run();
    }
  }

  private Optional<String> read() {
    try {
      return Optional.of(SettingsFile.text(file, "install it again"));
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  @Override
  public ImmutableList<Path> files() {
    return ImmutableList.of(file);
  }
}
