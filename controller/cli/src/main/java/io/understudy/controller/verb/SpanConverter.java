package io.understudy.controller.verb;

import io.understudy.controller.text.Spans;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an option's length of time. A subclass gives an option a range of its own. */
public class SpanConverter implements ITypeConverter<Duration> {
  private final String min;
  private final String max;

  public SpanConverter() {
    this("1ms", "7d");
  }

  /** The limits are written as an operator types them. */
  protected SpanConverter(String min, String max) {
    this.min = min;
    this.max = max;
  }

  @Override
  public final Duration convert(String text) {
    Duration span =
        Spans.read(text)
            .orElseThrow(() -> refusal(text, "a time such as 30s, 30m, 1h30m, 2d or 1w"));
    if (span.compareTo(Spans.read(min).orElseThrow()) < 0
        || span.compareTo(Spans.read(max).orElseThrow()) > 0) {
      throw refusal(text, "at least " + min + ", at most " + max);
    }
    return span;
  }

  private static TypeConversionException refusal(String text, String expected) {
    return new TypeConversionException(text + " (expected: " + expected + ")");
  }
}
