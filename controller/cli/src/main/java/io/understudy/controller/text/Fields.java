package io.understudy.controller.text;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An object for JSON or YAML output. Its fields keep the order in which they were put. */
public final class Fields {
  private final Struct.Builder struct = Struct.newBuilder();

  public static Fields of(String name, Object value) {
    return new Fields().put(name, value);
  }

  /**
   * Adds a field. A path or an instant becomes text, a duration seconds, an empty optional null, a
   * map an object, and a list or a stream an array.
   */
  @CanIgnoreReturnValue
  public Fields put(String name, Object value) {
    struct.putFields(name, value(value));
    return this;
  }

  public Struct struct() {
    return struct.build();
  }

  private static Value value(Object value) {
    return switch (value) {
      case String _, Path _, Instant _ -> Values.of(value.toString());
      case Boolean truth -> Values.of(truth);
      case Integer number -> Values.of(number);
      case Duration duration -> Values.of(duration.toMillis() / 1000.0);
      case Optional<?> optional -> optional.map(Fields::value).orElse(Values.ofNull());
      case Stream<?> elements -> Values.of(elements.map(Fields::value).toList());
      case List<?> elements -> value(elements.stream());
      case Fields fields -> Values.of(fields.struct());
      case Map<?, ?> map -> {
        Fields fields = new Fields();
        map.forEach((name, each) -> fields.put(name.toString(), each));
        yield value(fields);
      }
      default -> throw new IllegalArgumentException("no JSON form for " + value.getClass());
    };
  }
}
