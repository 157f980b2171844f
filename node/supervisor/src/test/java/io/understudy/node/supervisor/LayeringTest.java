package io.understudy.node.supervisor;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The model and the rules are pure. */
final class LayeringTest {
  private static final String MODEL = "io.understudy.node.supervisor.model";
  private static final String RULES = "io.understudy.node.supervisor.rules";
  private static final JavaClasses PURE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(MODEL, RULES);

  private static final String LIBRARIES =
      "java\\.(lang|lang\\.invoke|lang\\.runtime|util|util\\.(function|regex|stream)|time|time\\.format)\\.[\\w$]+"
          + "|java\\.nio\\.file\\.Path|(com\\.google\\.(gson|errorprone)|org\\.jspecify)\\..*|[a-z]+|\\[.*";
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
  void theRulesUseOnlyTheModelBesides() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .haveNameMatching(LIBRARIES + "|(" + MODEL + "|" + RULES + ")\\..*")
        .check(PURE);
  }

  @Test
  void neitherReachesAClockAThreadOrTheHostThroughTheBasicClasses() {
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
