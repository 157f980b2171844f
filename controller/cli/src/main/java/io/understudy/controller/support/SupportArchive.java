package io.understudy.controller.support;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A zip archive of texts. Each text is redacted, including the list of missing parts. Only the
 * owner can read the archive, and it gets its name only when it is complete.
 */
final class SupportArchive implements AutoCloseable {
  static final String MISSING = "MISSING.txt";

  private final AtomicFile file;
  private final ZipOutputStream zip;
  private final Redaction redaction;
  private final List<String> missing = new ArrayList<>();
  private int parts;

  private SupportArchive(AtomicFile file, Redaction redaction) throws IOException {
    this.file = file;
    this.redaction = redaction;
    zip = new ZipOutputStream(file.openPrivately());
  }

  /** Begins a draft beside the file. */
  static SupportArchive begin(Path file, Redaction redaction) throws IOException {
    return new SupportArchive(AtomicFile.begin(file), redaction);
  }

  /** Adds a part, or records why it is missing. */
  void add(String name, Answer<String> part) throws IOException {
    switch (part) {
      case Answer.Known<String>(String text) -> write(name, text);
      case Answer.Unknown<String> unknown -> lacks(name, unknown.sentence());
    }
  }

  void lacks(String name, String why) {
    missing.add(name + ": " + redaction.apply(why));
  }

  private void write(String name, String text) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(redaction.apply(text).getBytes(StandardCharsets.UTF_8));
    zip.closeEntry();
    parts++;
  }

  /** Completes the archive, and gives it its name. */
  SupportBundle.Report finish() throws IOException {
    int collected = parts;
    if (!missing.isEmpty()) {
      write(MISSING, String.join("\n", missing) + "\n");
    }
    zip.close();
    file.commit();
    return new SupportBundle.Report(collected, ImmutableList.copyOf(missing));
  }

  @Override
  public void close() throws IOException {
    try (zip) {
      file.close();
    }
  }
}
