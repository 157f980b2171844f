package io.understudy.controller.arch;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.understudy.controller.client.ClusterClient;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may import whom. A new package needs a row. */
final class LayeringTest {
  private static final String ROOT = "io.understudy.controller";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(ROOT);

  private static final DescribedPredicate<JavaClass> OF_THE_CLUSTER_FILE =
      resideInAnyPackage("io.understudy.bundle..", "io.understudy.settings.gateway");

  @ParameterizedTest
  @CsvSource({
    "text,   client|probe|drill|output|view|verb",
    "client, probe|drill|output|view|verb",
    "probe,  client|drill|output|verb",
    "drill,  client|probe|output|verb",
    "output, client|probe|view|verb",
    "view,   probe|drill|output|verb",
  })
  void aPackageKnowsOnlyThoseBelowIt(String from, String notKnown) {
    for (String other : notKnown.split("\\|", -1)) {
      noClasses()
          .that()
          .resideInAPackage(ROOT + "." + from)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(ROOT + "." + other + "..")
          .because("words < client, probe, drill < output < verb; move what both need to text")
          .check(CLASSES);
    }
  }

  @Test
  void packagesFormNoCycle() {
    slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void whatTheVerbsShareKnowsNoVerb() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".verb")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ROOT + ".verb.*")
        .because("only Commands lists the verbs")
        .check(CLASSES);
  }

  @Test
  void theVerbsOfOneSubjectKnowNoOtherSubject() {
    slices()
        .matching(ROOT + ".verb.(*)")
        .should()
        .notDependOnEachOther()
        .ignoreDependency(
            resideInAnyPackage(ROOT + ".verb.secret", ROOT + ".verb.support"),
            resideInAnyPackage(ROOT + ".verb.cluster"))
        .ignoreDependency(
            resideInAnyPackage(ROOT + ".verb.drill"), resideInAnyPackage(ROOT + ".verb.control"))
        .because(
            "what two subjects need belongs in verb; but a drill is a failover, and secret and"
                + " support-bundle read the installed host as the doctor does")
        .check(CLASSES);
  }

  @Test
  void onlyTheClientKnowsHowConnectionsAreMade() {
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + ".output", ROOT + ".text", ROOT + ".probe", ROOT + ".drill")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.grpc..")
        .because("what people read does not depend on how it came")
        .check(CLASSES);
  }

  @Test
  void whatPeopleReadPassesTheCanvas() {
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + ".output", ROOT + ".verb..")
        .or()
        .haveFullyQualifiedName(ROOT + ".Commands")
        .and()
        .doNotHaveSimpleName("Canvas")
        .and()
        .doNotHaveSimpleName("DocumentPrinter")
        .and()
        .doNotHaveSimpleName("ProgressLines")
        .and()
        .doNotHaveSimpleName("DrillLines")
        .should()
        .callMethod(PrintStream.class, "println", String.class)
        .because("texts of any origin would act on the screen; print with Canvas.println")
        .check(CLASSES);
  }

  @Test
  void onlyVerbsKnowTheClusterFile() {
    noClasses()
        .that()
        .resideInAnyPackage(
            ROOT + ".client", ROOT + ".output", ROOT + ".text", ROOT + ".probe", ROOT + ".drill")
        .should()
        .dependOnClassesThat(OF_THE_CLUSTER_FILE)
        .because("what asks a node starts without it; hand words and numbers to output")
        .check(CLASSES);
  }

  @Test
  void whatAsksANodeLoadsNothingOfTheClusterFile() {
    noClasses()
        .that(
            describe(
                "use the client",
                type ->
                    type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(use -> use.getTargetClass().isEquivalentTo(ClusterClient.class))))
        .should()
        .dependOnClassesThat(OF_THE_CLUSTER_FILE)
        .because("half of what a short command does is to load classes")
        .check(CLASSES);
  }

  @Test
  void theCommandLineKnowsTheNodesByTheirApiOnly() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.understudy.node..")
        .because("the wire formats are the contract")
        .check(CLASSES);
  }
}
