package io.understudy.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManPagesTest {
  @Test
  void thereIsAPageForEachVerb(@TempDir Path folder) throws IOException {
    ManPages.write(folder);
    assertThat(Files.readString(folder.resolve("understudy-cluster-init.1")))
        .startsWith(".TH \"UNDERSTUDY-CLUSTER-INIT\" 1 ")
        .contains("understudy\\-cluster\\-init \\- Write a first cluster file")
        .contains("\\-\\-primary=HOST=ADDRESS");
    assertThat(Files.readString(folder.resolve("understudy.1")))
        .contains(".SH EXIT STATUS", "understudy\\-status(1)", ".SH WORDS", "\\&  custody  ");
  }
}
