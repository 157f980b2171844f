package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds what IBKR's installer leaves behind. */
class InstalledGatewayTest {
  private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

  @TempDir Path directory;

  @BeforeEach
  void install() throws IOException {
    Path version = directory.resolve("ibgateway/1050");
    Files.createDirectories(version.resolve("jars"));
    Files.createDirectories(version.resolve(".install4j"));
    for (String file :
        new String[] {
          "jars/b.jar", "jars/a.jar", "jars/notes.txt", ".install4j/i4jruntime.jar", "ibgateway"
        }) {
      Files.createFile(version.resolve(file));
    }
    Files.writeString(version.resolve(".install4j/inst_jre.cfg"), JAVA_HOME + "\n");
    Files.writeString(
        version.resolve("ibgateway.vmoptions"),
        "# options\n-Xmx768m\n-Dswing.boldMetal=false\n-Drestart=abc\n");
  }

  @Test
  void readsTheVersionIfTheInstallerHasNotedIt() throws Exception {
    assertThat(InstalledGateway.find(directory, Optional.empty()).version()).isEmpty();

    Files.writeString(
        directory.resolve("ibgateway/1050/.install4j/i4jparams.conf"),
        "<general applicationName=\"IB Gateway 10.50\" applicationVersion=\"(.1h) 20261116 16:02:08\">");
    assertThat(InstalledGateway.find(directory, Optional.empty()).version()).isEqualTo("10.50.1h");
  }

  @Test
  void findsTheOnlyVersionWithItsJavaAndOptions() throws Exception {
    InstalledGateway found = InstalledGateway.find(directory, Optional.empty());

    Path version = directory.resolve("ibgateway/1050");
    assertThat(found.directory()).isEqualTo(version);
    assertThat(found.java()).isEqualTo(JAVA_HOME.resolve("bin/java"));
    assertThat(found.options()).containsExactly("-Xmx768m", "-Dswing.boldMetal=false");
    assertThat(found.classPath())
        .isEqualTo(
            "%1$s/jars/a.jar:%1$s/jars/b.jar:%1$s/.install4j/i4jruntime.jar".formatted(version));
  }

  @Test
  void theOptionsOfTheInstallerComeFirst() throws Exception {
    Files.writeString(
        directory.resolve("ibgateway/1050/.install4j/i4jparams.conf"),
        """
        <config><variables><variable name="other" value="-Dno=1" />
        <variable name="javaOptions" value="--enable-native-access=ALL-UNNAMED,javafx.graphics
          -Djdk.xml.elementAttributeLimit=10000 -Da=&quot;b &amp; c&quot;" />
        </variables></config>
        """);

    assertThat(InstalledGateway.find(directory, Optional.empty()).options())
        .containsExactly(
            "--enable-native-access=ALL-UNNAMED,javafx.graphics",
            "-Djdk.xml.elementAttributeLimit=10000",
            "-Da=b & c",
            "-Xmx768m",
            "-Dswing.boldMetal=false");
  }

  @Test
  void refusesAFileOfOptionsThatIsTooLarge() throws Exception {
    Files.write(directory.resolve("ibgateway/1050/ibgateway.vmoptions"), new byte[(4 << 20) + 1]);

    assertThatThrownBy(() -> InstalledGateway.find(directory, Optional.empty()))
        .hasMessageContaining("ibgateway.vmoptions is larger than 4 MiB");
  }

  @Test
  void findsTheJavaInTheDirectoryOfTheProgramWhereTheNamedPlaceIsGone() throws Exception {
    Path version = directory.resolve("ibgateway/1050");
    Files.writeString(version.resolve(".install4j/inst_jre.cfg"), "/tmp/installer.dir/jre\n");
    Files.createSymbolicLink(version.resolve("jre"), JAVA_HOME);

    assertThat(InstalledGateway.find(directory, Optional.empty()).java())
        .isEqualTo(version.resolve("jre/bin/java"));
  }

  @Test
  void putsTheLauncherAsideByWhichTheProgramWouldStartItself() throws Exception {
    var _ = InstalledGateway.find(directory, Optional.empty());

    assertThat(directory.resolve("ibgateway/1050/ibgateway")).doesNotExist();
    assertThat(directory.resolve("ibgateway/1050/ibgateway.disabled")).exists();
  }

  @Test
  void namesWhatIsMissing() throws Exception {
    Path empty = Files.createDirectory(directory.resolve("empty"));
    assertThatThrownBy(() -> InstalledGateway.find(empty, Optional.empty()))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("IB Gateway is not in " + empty)
        .hasMessageContaining("ib-gateway.program");

    Files.delete(directory.resolve("ibgateway/1050/.install4j/inst_jre.cfg"));
    assertThatThrownBy(() -> InstalledGateway.find(directory, Optional.empty()))
        .hasMessageContaining("name a Java in ib-gateway.java");
  }

  @Test
  void doesNotChooseBetweenVersions() throws Exception {
    Files.createDirectories(directory.resolve("ibgateway/1051/jars"));
    assertThatThrownBy(() -> InstalledGateway.find(directory, Optional.empty()))
        .hasMessageContaining("Several versions")
        .hasMessageContaining("1051");
  }
}
