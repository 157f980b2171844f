package io.understudy.node.driver.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionsReading;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

/** A file that was written long ago, and what becomes of it. */
record PositionFile(Path file) {
  static Position position(String account, String conid, String kind, String quantity) {
    return new Position(account, conid, kind, new BigDecimal(quantity));
  }

  PositionFile holds(String text) throws IOException {
    return holds(text, StandardCharsets.UTF_8);
  }

  PositionFile holds(String text, Charset charset) throws IOException {
    Files.write(file, text.getBytes(charset));
    Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
    return this;
  }

  PositionsReading read() throws DriverException {
    return read(Columns.DEFAULT);
  }

  PositionsReading read(Columns columns) throws DriverException {
    return new FilePositionSource(file, columns).read(ExpectedRows.all());
  }

  /** The refusal without the name of the file, with which each begins. */
  String refusal() {
    return refusal(Columns.DEFAULT);
  }

  String refusal(Columns columns) {
    DriverException thrown = catchThrowableOfType(DriverException.class, () -> read(columns));
    assertThat(thrown).as("a file with a mistake was accepted").isNotNull();
    assertThat(thrown).hasMessageStartingWith(file.toString()).hasMessageNotContaining("\n");
    assertThat(thrown.getMessage()).hasSizeLessThan(500);
    return thrown.getMessage().substring(file.toString().length());
  }
}
