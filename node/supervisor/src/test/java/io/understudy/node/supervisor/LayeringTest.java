package io.understudy.node.supervisor;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The model, the rules and the core are pure. */
final class LayeringTest {
  private static final String MODEL = "io.understudy.node.supervisor.model";
  private static final String RULES = "io.understudy.node.supervisor.rules";
  private static final String CORE = "io.understudy.node.supervisor.core";
  private static final String API = "io.understudy.node.supervisor.api";
  private static final JavaClasses PURE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(MODEL, RULES, CORE);

  private static final String LIBRARIES =
      "java\\.(lang|lang\\.invoke|lang\\.runtime|util|util\\.(function|regex|stream)|time|time\\.format)\\.[\\w$]+"
          + "|java\\.nio\\.file\\.Path|(com\\.google\\.(gson|errorprone)|org\\.jspecify|io\\.soabase)\\..*|[a-z]+|\\[.*";
  private static final String IMPURE_CLASSES =
      "java\\.(lang\\.(System|Runtime|Thread.*|Process.*)|time\\.(Clock|InstantSource)|util\\.(Timer|.*Random|UUID|Date|Scanner))";
  private static final String IMPURE_METHODS =
      "now|wait|parallel|parallelStream|toFile|toRealPath|toAbsolutePath|register|random";

  @Test
  void theModelUsesNothingElseOfOursAndNoLibraryForFilesOrThreads() {
    classes()
        .that()
        .resideInAPackage(MODEL)
        .should()
        .onlyDependOnClassesThat()
        .haveNameMatching(LIBRARIES + "|" + MODEL + "\\..*")
        .check(PURE);
  }

  @Test
  void theRulesUseOnlyTheModelAndTheAnswersBesides() {
    classes()
        .that()
        .resideInAPackage(RULES)
        .should()
        .onlyDependOnClassesThat()
        .haveNameMatching(LIBRARIES + "|(" + String.join("|", MODEL, RULES, API) + ")\\..*")
        .check(PURE);
  }

  @Test
  void theCoreUsesOnlyThose() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .haveNameMatching(LIBRARIES + "|(" + String.join("|", MODEL, RULES, API, CORE) + ")\\..*")
        .check(PURE);
  }

  @Test
  void noneHasALockOrAVolatileField() throws IOException {
    for (String name : List.of(MODEL, RULES, CORE)) {
      try (Stream<Path> files = Files.list(Path.of("src/main/java", name.replace('.', '/')))) {
        assertThat(files)
            .isNotEmpty()
            .allSatisfy(
                file -> assertThat(file).content().doesNotContain("synchronized", "volatile"));
      }
    }
  }

  @Test
  void noneReachesAClockAThreadOrTheHostThroughTheBasicClasses() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveNameMatching(IMPURE_CLASSES)
        .orShould()
        .accessTargetWhere(describe("an impure method", LayeringTest::isImpure))
        .check(PURE);
  }

  private static boolean isImpure(JavaAccess<?> access) {
    return access.getTargetOwner().getName().startsWith("java.")
        && access.getName().matches(IMPURE_METHODS);
  }
}
