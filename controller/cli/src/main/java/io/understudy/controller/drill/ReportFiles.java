package io.understudy.controller.drill;

import com.google.protobuf.Struct;
import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * The three forms of a report in a folder. Files are written atomically; a report that is written
 * again replaces the previous one with its hand-written findings, so keep those in a copy.
 */
public record ReportFiles(Path markdown, Path json, Path svg) {
  /**
   * Writes the files, the folder too where it is not there.
   *
   * @param document makes text of data
   */
  public static ReportFiles write(
      DrillReport report, Path folder, Function<Struct, String> document) throws IOException {
    Files.createDirectories(folder);
    ReportFiles files =
        new ReportFiles(
            folder.resolve(report.name() + ".md"),
            folder.resolve(report.name() + ".json"),
            folder.resolve(report.name() + ".svg"));
    replace(files.svg(), SvgTimeline.of(report));
    replace(files.json(), document.apply(ReportData.of(report)));
    replace(files.markdown(), MarkdownReport.of(report));
    return files;
  }

  private static void replace(Path file, String text) throws IOException {
    try (AtomicFile replacement = AtomicFile.beginConcurrently(file)) {
      try (OutputStream out = replacement.open()) {
        out.write(text.getBytes(StandardCharsets.UTF_8));
      }
      replacement.commit();
    }
  }
}
