package io.understudy.node.metrics;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates meters for {@link MeterName}s, and refuses other labels than the declared ones. Any
 * thread.
 *
 * <p>Micrometer creates the meters with constant series. Changing series (peers, accounts) use
 * Prometheus' own classes in the same registry, because Micrometer never removes a series and
 * exports NaN, which spoils every sum. Histograms are our own collectors there, because
 * Micrometer's exemplars have only trace ids.
 */
final class Meters implements AutoCloseable {
  /**
   * Only buckets have exemplars. Micrometer's default adds them to counts, too, and a server that
   * does not accept them there refuses the whole scrape.
   */
  private static final PrometheusConfig CONFIG =
      new PrometheusConfig() {
        @Override
        public @Nullable String get(String key) {
          return null;
        }

        @Override
        public Properties prometheusProperties() {
          return new Properties();
        }
      };

  private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(CONFIG);

  /** The objects that function counters read; Micrometer has only weak references. */
  private final List<Object> sources = Collections.synchronizedList(new ArrayList<>());

  /** One value of a meter with changing series. */
  interface Points {
    void add(double value, String... labelValues);
  }

  void gauge(MeterName name, DoubleSupplier value, String... labelValues) {
    Gauge.builder(name.meter(), value, DoubleSupplier::getAsDouble)
        .description(name.description())
        .tags(tags(name, MeterName.Kind.GAUGE, labelValues))
        .strongReference(true)
        .register(registry);
  }

  void counter(MeterName name, LongSupplier count, String... labelValues) {
    sources.add(count);
    FunctionCounter.builder(name.meter(), count, source -> (double) source.getAsLong())
        .description(name.description())
        .tags(tags(name, MeterName.Kind.COUNTER, labelValues))
        .register(registry);
  }

  Counter counter(MeterName name, String... labelValues) {
    return Counter.builder(name.meter())
        .description(name.description())
        .tags(tags(name, MeterName.Kind.COUNTER, labelValues))
        .register(registry);
  }

  EpochHistogram histogram(MeterName name, double... bounds) {
    EpochHistogram histogram = new EpochHistogram(name, bounds);
    registry.getPrometheusRegistry().register(histogram);
    return histogram;
  }

  /** A gauge whose series are those that {@code read} adds at a scrape, and no others. */
  void gauges(MeterName name, Consumer<Points> read) {
    checkArgument(name.kind() == MeterName.Kind.GAUGE, "%s is not a gauge", name);
    GaugeWithCallback.builder()
        .name(name.exposed())
        .help(name.description())
        .labelNames(name.labels().toArray(String[]::new))
        .callback(points -> read.accept(points::call))
        .register(registry.getPrometheusRegistry());
  }

  /** The same for a counter. */
  void counters(MeterName name, Consumer<Points> read) {
    checkArgument(name.kind() == MeterName.Kind.COUNTER, "%s is not a counter", name);
    CounterWithCallback.builder()
        .name(name.exposed())
        .help(name.description())
        .labelNames(name.labels().toArray(String[]::new))
        .callback(points -> read.accept(points::call))
        .register(registry.getPrometheusRegistry());
  }

  void bind(MeterBinder binder) {
    binder.bindTo(registry);
  }

  String scrape(ScrapeFormat format) {
    return registry.scrape(format.contentType());
  }

  /** A constant as the value of a label. */
  static String label(Enum<?> constant) {
    return Ascii.toLowerCase(constant.name());
  }

  private static List<Tag> tags(MeterName name, MeterName.Kind kind, String... labelValues) {
    checkArgument(name.kind() == kind, "%s is not a %s", name, kind);
    name.checkLabels(labelValues);
    return Streams.zip(name.labels().stream(), Stream.of(labelValues), Tag::of).toList();
  }

  @Override
  public void close() {
    registry.close();
  }
}
