package io.understudy.settings.gateway;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The shape and range of a key's value: how it is read, and how it is written again. */
sealed interface Type<T> {
  Single<String> TEXT = new Single<>(Format.TEXT, Map.of("type", "string"));
  Single<Boolean> TRUTH = new Single<>(Format.TRUTH, Map.of("type", "boolean"));
  Single<URI> HTTP_URI = matching(Format.HTTP_URI, "^https?://[^@]+$");

  /** Reads the key from its section; empty if it has neither a value nor a default. */
  Optional<T> read(Section section, Wanted<T> key);

  /** The value as YAML has it: a text, or lists and maps of texts. */
  Object tree(T value);

  /** A key that is being read from a file, with its default in that file. */
  record Wanted<T>(String name, boolean required, Optional<T> standard, GatewayFile file) {
    Optional<T> single(Section section, Format<T> format) {
      if (standard.isPresent()) {
        return Optional.of(section.optional(name, format, standard.get()));
      }
      return required
          ? Optional.of(section.required(name, format))
          : section.optional(name, format);
    }
  }

  static <T> Single<T> matching(Format<T> format, String pattern) {
    return new Single<>(format, Map.of("type", "string", "pattern", pattern));
  }

  static Single<Duration> duration(Duration min, Duration max) {
    return matching(Format.durationWithin(min, max), "^[0-9]{1,9}(ms|s|m|h)$");
  }

  static Single<Integer> integer(int min, int max) {
    return integer(Format.integer(min, max), min, max);
  }

  static Single<Integer> integer(Format<Integer> format, int min, int max) {
    return new Single<>(format, Map.of("type", "integer", "minimum", min, "maximum", max));
  }

  static <E extends Enum<E>> Single<E> oneOf(Class<E> type) {
    return new Single<>(
        Format.oneOf(type),
        Map.of(
            "type",
            "string",
            "enum",
            Arrays.stream(type.getEnumConstants()).map(Format::printConstant).toList()));
  }

  /**
   * One value.
   *
   * @param clusterFormat the same values, with the remedies of {@code cluster.yaml}
   * @param schema as much of the range as JSON Schema can say
   */
  record Single<T>(Format<T> format, Format<T> clusterFormat, Map<String, Object> schema)
      implements Type<T> {
    Single(Format<T> format, Map<String, Object> schema) {
      this(format, format, schema);
    }

    @Override
    public Optional<T> read(Section section, Wanted<T> key) {
      return key.single(section, key.file().dialect() == Dialect.CLUSTER ? clusterFormat : format);
    }

    @Override
    public Object tree(T value) {
      return format.print(value);
    }
  }

  /** A path on a node. It stays text, because {@code cluster.yaml} is read on another machine. */
  record File(FileKind kind) implements Type<String> {
    @Override
    public Optional<String> read(Section section, Wanted<String> key) {
      return key.single(section, key.file().paths().apply(kind));
    }

    @Override
    public Object tree(String value) {
      return value;
    }
  }

  /** A list of texts. */
  record Texts() implements Type<ImmutableList<String>> {
    @Override
    public Optional<ImmutableList<String>> read(
        Section section, Wanted<ImmutableList<String>> key) {
      return Optional.of(section.list(key.name(), Format.TEXT, key.standard().orElseThrow()));
    }

    @Override
    public Object tree(ImmutableList<String> value) {
      return value;
    }
  }

  /** A short list of texts of one form. If it is written, it has at least {@code min} items. */
  record Items(Single<String> each, int min, int max) implements Type<ImmutableList<String>> {
    Items(Single<String> each, int min) {
      this(each, min, 16);
    }

    @Override
    public Optional<ImmutableList<String>> read(
        Section section, Wanted<ImmutableList<String>> key) {
      ImmutableList<String> items =
          section.list(key.name(), each.format(), key.standard().orElseThrow());
      if (section.has(key.name())
          && section.sound(key.name(), key.name() + "[0]")
          && (items.size() < min || items.size() > max)) {
        section.reject(
            key.name(), "%d items (expected: %d to %d)".formatted(items.size(), min, max));
      }
      return Optional.of(items);
    }

    @Override
    public Object tree(ImmutableList<String> value) {
      return value;
    }
  }

  /** A list of values. It has no default, so that an empty list differs from a missing key. */
  record Several<V>(Single<V> each) implements Type<ImmutableList<V>> {
    @Override
    public Optional<ImmutableList<V>> read(Section section, Wanted<ImmutableList<V>> key) {
      ImmutableList<V> values = section.list(key.name(), each.format(), ImmutableList.of());
      return section.has(key.name()) ? Optional.of(values) : Optional.empty();
    }

    @Override
    public Object tree(ImmutableList<V> value) {
      return value.stream().map(each::tree).toList();
    }
  }

  /** Values under names that the operator chooses. They are added to those of the default. */
  record Named<V>(Single<V> each, Predicate<String> names, String expectedName)
      implements Type<ImmutableMap<String, V>> {
    @Override
    public Optional<ImmutableMap<String, V>> read(
        Section section, Wanted<ImmutableMap<String, V>> key) {
      Section named = section.section(key.name());
      ImmutableMap.Builder<String, V> all = ImmutableMap.builder();
      key.standard()
          .orElseThrow()
          .forEach((name, value) -> all.put(name, named.optional(name, each.format(), value)));
      ImmutableMap<String, V> values =
          all.putAll(named.namedValues(each.format())).buildKeepingLast();
      values.keySet().stream()
          .filter(names.negate())
          .forEach(name -> named.reject(name, "expected " + expectedName));
      return Optional.of(values);
    }

    @Override
    public Object tree(ImmutableMap<String, V> value) {
      return ImmutableMap.copyOf(Maps.transformValues(value, each::tree));
    }
  }

  /** A list of weekly time windows. */
  record Windows() implements Type<ImmutableList<Window>> {
    @Override
    public Optional<ImmutableList<Window>> read(
        Section section, Wanted<ImmutableList<Window>> key) {
      return Optional.of(
          section.sections(key.name()).stream()
              .map(Window::read)
              .collect(ImmutableList.toImmutableList()));
    }

    @Override
    public Object tree(ImmutableList<Window> value) {
      return value.stream().map(Window::tree).toList();
    }
  }

  /**
   * A section, whose keys follow it in the table.
   *
   * @param mainKey the key whose value may be written in place of the section
   * @param optional whether its keys have no value, not even a default, unless the file has it
   */
  record Group(Optional<String> mainKey, boolean optional) implements Type<Section> {
    @Override
    public Optional<Section> read(Section section, Wanted<Section> key) {
      if (optional) {
        return section.optionalSection(key.name());
      }
      return Optional.of(
          mainKey
              .map(main -> section.section(key.name(), main))
              .orElseGet(() -> section.section(key.name())));
    }

    @Override
    public Object tree(Section value) {
      throw new IllegalStateException("a section is written key by key");
    }
  }
}
