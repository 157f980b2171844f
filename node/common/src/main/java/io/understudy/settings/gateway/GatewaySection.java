package io.understudy.settings.gateway;

import io.understudy.settings.Format;
import io.understudy.settings.Section;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The section of one gateway, read key by key and checked by {@link GatewayRules}. The reader of
 * the file may report further problems with its keys.
 */
public final class GatewaySection {
  private final GatewayFile file;
  private final GatewayValues values;

  /** The sections that this gateway uses, by path. */
  private final Map<String, Section> sections = new HashMap<>();

  private GatewaySection(Section gateway, GatewayFile file) {
    this.file = file;
    this.values = new GatewayValues(file.selfFenceLead());
    sections.put("", gateway);
  }

  public static GatewaySection read(Section gateway, GatewayFile file) {
    GatewaySection read = new GatewaySection(gateway, file);
    for (Key<?> key : GatewayKeys.all()) {
      read.section(key.parent()).ifPresent(section -> read.read(section, key));
    }
    read.section("engine").ifPresent(read::refuseCopyInterval);
    GatewayRules.check(read, file);
    return read;
  }

  /** The daemon ignores it, because it must start with the file that 0.4.0 has rendered. */
  private void refuseCopyInterval(Section engine) {
    String key = "copy-interval";
    if (engine.has(key)) {
      engine.tolerate(key);
      if (file.dialect() == Dialect.CLUSTER) {
        engine.reject(key, "no longer exists, because each change is copied (remove it)");
      }
    }
  }

  /** They contain placeholders if the file has problems. */
  public GatewayValues values() {
    return values;
  }

  /** The section at that path, if this gateway uses it. */
  public Optional<Section> section(String path) {
    return Optional.ofNullable(sections.get(path));
  }

  /** The section of a key that this gateway uses. */
  public Section around(Key<?> key) {
    return section(key.parent()).orElseThrow();
  }

  /** Whether nothing is wrong with these keys so far. */
  public boolean sound(Key<?>... keys) {
    for (Key<?> key : keys) {
      if (section(key.parent()).filter(section -> section.sound(key.name())).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  public void reject(Key<?> key, String sentence) {
    around(key).reject(key.name(), sentence);
  }

  private <T> void read(Section section, Key<T> key) {
    boolean cluster = file.dialect() == Dialect.CLUSTER;
    if (!key.acceptedIn(file.dialect())) {
      // For the daemon, a key of cluster.yaml is an unknown key like any other.
      if (cluster && section.has(key.name())) {
        section.tolerate(key.name());
        section.reject(key.name(), key.refusal().orElseThrow());
      }
      return;
    }
    if (!key.condition().map(condition -> used(section, key, condition)).orElse(true)) {
      return;
    }
    if (cluster && key.perNode() && section.hasSection(key.name())) {
      values.putByNode(key, section.section(key.name()).namedValues(Format.TEXT));
      return;
    }
    Optional<T> standard = key.standard(file.dialect(), values);
    key.type()
        .read(section, new Type.Wanted<>(key.name(), key.required(), standard, file))
        .ifPresent(value -> {
          if (value instanceof Section below) {
            sections.put(key.path(), below);
          } else {
            values.put(
                key, value, section.has(key.name()) || (cluster && key.hasClusterStandard()));
          }
        });
  }

  /** Reports the key if it is written although it is not used. */
  private boolean used(Section section, Key<?> key, Key.Condition condition) {
    Enum<?> value = values.get(condition.key());
    boolean holds = condition.values().contains(value);
    if (!sound(condition.key())) {
      // One mistake is one problem. But the default driver's keys are the most likely ones.
      section.tolerate(key.name());
      return holds && condition.key().equals(GatewayKeys.DRIVER);
    }
    if (!holds && section.has(key.name())) {
      section.unused(
          "with " + condition.key().name() + " " + Format.printConstant(value), key.name());
    }
    return holds;
  }
}
