package io.understudy.node.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What every source file of the repository must have, in all modules. */
class TidyTest {
  private static final ImmutableSet<String> NOT_SOURCES =
      ImmutableSet.of("target", ".git", ".m2", "node_modules");
  private static final ImmutableSet<String> TEXTS =
      ImmutableSet.of("java", "proto", "xml", "md", "sh", "yaml", "html", "properties");

  /** Put together here, so that this file does not find itself. */
  private static final Pattern LEFT_OVER = Pattern.compile("\\b(TO" + "DO|FIX" + "ME)\\b");

  private static ImmutableList<Path> files = ImmutableList.of();

  @BeforeAll
  static void findFiles() throws IOException {
    ImmutableList.Builder<Path> found = ImmutableList.builder();
    Files.walkFileTree(
        Path.of("../..").toRealPath(),
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return NOT_SOURCES.contains(directory.getFileName().toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            found.add(file);
            return FileVisitResult.CONTINUE;
          }
        });
    files = found.build();
  }

  private static ImmutableList<Path> javaFiles() {
    return files.stream()
        .filter(file -> file.toString().endsWith(".java"))
        .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableList<Path> javaPackages() {
    return javaFiles().stream()
        .map(Path::getParent)
        .distinct()
        .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableList<Path> offending(ImmutableList<Path> among, Predicate<Path> wrong) {
    return among.stream().filter(wrong).collect(ImmutableList.toImmutableList());
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(file + " cannot be read", e);
    }
  }

  @Test
  void theWholeRepositoryIsChecked() {
    assertThat(javaPackages().stream().map(Path::toString))
        .anyMatch(name -> name.endsWith("node/core/rules"))
        .anyMatch(name -> name.endsWith("io/understudy/controller/verb"))
        .anyMatch(name -> name.endsWith("io/understudy/simulator/broker"));
  }

  @Test
  void everyPackageSaysWhatItIsForAndIsNullMarked() {
    assertThat(
            offending(
                javaPackages(),
                folder -> {
                  Path info = folder.resolve("package-info.java");
                  return !Files.exists(info)
                      || !text(info).contains("@NullMarked")
                      || !text(info).contains("/**");
                }))
        .as("packages without a package-info.java that has a sentence and @NullMarked")
        .isEmpty();
  }

  @Test
  void noModuleHasTwoClassesOfOneName() {
    assertThat(namesakes(javaFiles()))
        .as("classes that share a name within a module's main code: say in each name what differs")
        .isEmpty();
  }

  @Test
  void onlyTheMainCodeOfOneModuleCanHaveNamesakes() {
    Path first = Path.of("node/daemon/src/main/java/a/Answer.java");
    Path second = Path.of("node/daemon/src/main/java/b/Answer.java");
    assertThat(
            namesakes(
                ImmutableList.of(
                    first,
                    second,
                    Path.of("node/daemon/src/test/java/c/Answer.java"),
                    Path.of("node/ibgateway-agent/src/main/java/d/Answer.java"),
                    Path.of("node/daemon/src/main/java/a/package-info.java"),
                    Path.of("node/daemon/src/main/java/b/package-info.java"))))
        .containsExactly(first, second);
  }

  /** The files of main code that have the same name as another one in their module. */
  private static ImmutableList<Path> namesakes(ImmutableList<Path> sources) {
    ImmutableListMultimap.Builder<String, Path> byName = ImmutableListMultimap.builder();
    for (Path file : sources) {
      int moduleEnd = file.toString().lastIndexOf("/src/main/java/");
      if (moduleEnd >= 0 && !file.endsWith("package-info.java")) {
        byName.put(file.toString().substring(0, moduleEnd) + "/" + file.getFileName(), file);
      }
    }
    return byName.build().asMap().values().stream()
        .filter(same -> same.size() > 1)
        .flatMap(Collection::stream)
        .collect(ImmutableList.toImmutableList());
  }

  @Test
  void nothingIsLeftForLater() {
    assertThat(
            offending(
                files,
                file ->
                    TEXTS.contains(com.google.common.io.Files.getFileExtension(file.toString()))
                        && LEFT_OVER.matcher(text(file)).find()))
        .as("files that put something off: do it, or open an issue")
        .isEmpty();
  }
}
