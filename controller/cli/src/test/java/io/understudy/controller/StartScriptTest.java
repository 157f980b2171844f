package io.understudy.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start script, installed as by the package, with a Java that tells how it was called. */
@SystemTier
final class StartScriptTest {
  private static final String JAVA = "#!/bin/sh\necho \"LC_ALL=$LC_ALL\"\nprintf '%s\\n' \"$@\"\n";

  @TempDir private Path folder;
  private Path script;

  @BeforeEach
  void install() throws IOException {
    script = folder.resolve("controller/bin/understudy");
    Path java = folder.resolve("runtime/bin/java");
    Files.createDirectories(script.getParent());
    Files.createDirectories(java.getParent());
    Files.createDirectories(folder.resolve("controller/lib"));
    Files.copy(Path.of("../bin/understudy"), script);
    Files.copy(Path.of("../bin/start.sh"), script.resolveSibling("start.sh"));
    Files.writeString(java, JAVA);
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    for (String jar :
        List.of("understudy-controller-1.jar", "picocli-1.jar", "bcprov-jdk18on-1.jar")) {
      Files.createFile(folder.resolve("controller/lib").resolve(jar));
    }
  }

  @Test
  void whereNoLocaleIsSetJavaIsToldToReadLetters() throws Exception {
    assertThat(run("LC_ALL", "C")).startsWith("LC_ALL=C.UTF-8\n").endsWith("\n--reason\nGröße\n");
    assertThat(run("LANG", "")).startsWith("LC_ALL=C.UTF-8\n");
  }

  @Test
  void aLocaleThatKnowsLettersStays() throws Exception {
    assertThat(run("LANG", "C.UTF-8")).startsWith("LC_ALL=\n");
  }

  @Test
  void onlyWhatMakesBundlesOpensTheLibrariesForThem() throws Exception {
    assertThat(run("LANG", "C.UTF-8", "status")).doesNotContain("bcprov");
    assertThat(run("LANG", "C.UTF-8", "cluster", "render")).contains("bcprov-jdk18on-1.jar");
    assertThat(run("LANG", "C.UTF-8", "-o", "json", "-v", "--timeout=3s", "status"))
        .doesNotContain("bcprov");
    assertThat(run("LANG", "C.UTF-8", "--context", "status", "cluster")).contains("bcprov");
    assertThat(run("LANG", "C.UTF-8", "--help")).contains("bcprov-jdk18on-1.jar");
  }

  private String run(String variable, String value) throws IOException, InterruptedException {
    return run(variable, value, "pause", "--reason", "Größe");
  }

  private String run(String variable, String value, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", script.toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.equals("LANG"));
    builder.environment().put("UNDERSTUDY_CACHE", "off");
    builder.environment().put(variable, value);
    Process process = builder.redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isZero();
    return text;
  }
}
