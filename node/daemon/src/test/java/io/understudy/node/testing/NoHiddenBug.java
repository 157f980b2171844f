package io.understudy.node.testing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Fails each test of this module during which a node in this JVM has survived a bug. */
public final class NoHiddenBug implements BeforeEachCallback, AfterEachCallback {
  private static final ExtensionContext.Namespace OWN =
      ExtensionContext.Namespace.create(NoHiddenBug.class);

  /** Before any test runs. While one thread starts SLF4J, the others get substitute loggers. */
  public NoHiddenBug() {
    var _ = LoggerFactory.getILoggerFactory();
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    test.getStore(OWN).put(LogLines.class, LogLines.ofReadingBugs());
  }

  @Override
  public void afterEach(ExtensionContext test) {
    try (LogLines lines =
        requireNonNull(test.getStore(OWN).remove(LogLines.class, LogLines.class))) {
      assertThat(lines.events())
          .as("bugs in readings")
          .allMatch(
              line -> line.getThrowableProxy().getClassName().equals(PlantedBug.class.getName()));
    }
  }
}
