package io.understudy.lab.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.understudy.lab.process.Finished;
import io.understudy.testing.SystemTier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The README's two commands on a machine whose apt has no JDK 25, or no Maven 3.10. */
@SystemTier
final class FreshMachineTest {
  /** Hides this machine's JDKs, and pins a small archive of Temurin's layout. */
  private static final String MACHINE =
      """
      export HOME=$PWD/home PATH=$PWD/bin:$PATH no_proxy=127.0.0.1
      unset JAVA_HOME SUDO_USER
      program() { printf '#!/bin/sh\\n%s\\n' "$2" | install -D /dev/stdin "$1"; }
      program bin/java 'exit 1'
      program bin/sudo 'exit 1'
      program bin/npm 'exit 1'
      program bin/apt-get '[ "$1" != indextargets ] || echo Packages'
      program bin/apt-cache 'echo "Candidate: (none)"'
      maven() { program "$1" "case \\$* in *--version) echo $2 && exit ;; esac; echo \\"Maven runs on \\$JAVA_HOME as $2\\"; exit 1"; }
      maven bin/mvn 3.10.0
      program jdk/bin/javac ''
      program jdk/bin/java 'echo "Java runs as $0"'
      echo 'JAVA_VERSION="25.0.3"' >jdk/release
      . ops/lib/downloads.sh
      ARCHIVE=jdk-$TEMURIN_VERSION/OpenJDK25U-jdk_${HOSTTYPE/x86_64/x64}_linux_hotspot_${TEMURIN_VERSION/+/_}.tar.gz
      mkdir "${ARCHIVE%/*}" && tar -czf "$ARCHIVE" jdk
      sed -i -E 's, /(usr/lib/jvm|opt)/, /nonexistent/,g' ops/lib/jdk.sh
      sed -i -E "s,https://.*,$SERVER,; s/=[0-9a-f]{64}/=$(sha256sum "$ARCHIVE" | cut -c-64)/" ops/lib/downloads.sh
      maven fetched/bin/mvn "$MAVEN_RELEASE"
      MAVEN_ARCHIVE=$MAVEN_RELEASE/apache-maven-$MAVEN_RELEASE-bin.tar.gz
      mkdir "$MAVEN_RELEASE" && tar -czf "$MAVEN_ARCHIVE" fetched
      sed -i "s/^MAVEN_SHA256=.*/MAVEN_SHA256=$(sha256sum "$MAVEN_ARCHIVE" | cut -c-64)/" ops/lib/downloads.sh
      """;

  @TempDir private Path folder;

  private Finished run(String script) {
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
            folder,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    try {
      return ScriptCopy.run(
          folder,
          "SERVER=http://127.0.0.1:" + server.getAddress().getPort() + "\n" + MACHINE + script);
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ops/demo", "ops/test"})
  void itFetchesTemurinOnceAndGoesOn(String command) {
    assertThat(run(command + "; " + command).output())
        .containsOnlyOnce("Downloading Temurin")
        .contains("Maven runs on " + folder.resolve("home/.jdks/temurin-25"))
        .doesNotContain("Downloading Maven");
  }

  @ParameterizedTest
  @ValueSource(strings = {"maven bin/mvn 3.9.9", "program bin/mvn 'exit 127'"})
  void itFetchesMavenOnceWhereThatIsOldOrMissing(String machine) {
    assertThat(run(machine + "; ops/demo; ops/demo").output())
        .containsOnlyOnce("Downloading Maven")
        .contains(" as 3.10.")
        .doesNotContain(" as 3.9.9");
  }

  @Test
  void sudoFindsTheMavenThatItsUserHasFetched() {
    String script =
        """
        maven bin/mvn 3.9.9; ops/demo >/dev/null 2>&1
        program bin/getent "echo owner:x:1000:1000::$HOME:/bin/sh"
        SUDO_USER=owner HOME=$PWD/root ops/demo
        """;
    assertThat(run(script).output()).contains(" as 3.10.").doesNotContain("Downloading");
  }

  @Test
  void aMavenWithAnotherChecksumIsDiscarded() {
    Finished demo = run("maven bin/mvn 3.9.9; echo >>$MAVEN_ARCHIVE; ops/demo");
    assertThat(demo.output()).contains("has another checksum").doesNotContain("Maven runs");
    assertThat(demo.exitCode()).isEqualTo(2);
    assertThat(folder.resolve("home/.m2")).isEmptyDirectory();
  }

  @Test
  void theCommandLineFindsTheFetchedJdk() {
    String script =
        """
        ops/demo
        mkdir -p controller/cli/target/lib && touch controller/cli/target/{understudy-controller-1,lib/picocli-1}.jar
        UNDERSTUDY_CACHE=off controller/bin/understudy status
        """;
    assertThat(run(script).output())
        .contains("Java runs as " + folder.resolve("home/.jdks/temurin-25"));
  }

  @Test
  void anArchiveWithAnotherChecksumIsDiscarded() {
    Finished demo = run("echo >>$ARCHIVE; ops/demo");
    assertThat(demo.output()).contains("has another checksum").doesNotContain("Maven runs");
    assertThat(demo.exitCode()).isEqualTo(2);
    assertThat(folder.resolve("home/.jdks")).isEmptyDirectory();
  }

  @Test
  void aFailedDownloadSaysWhatToDo() {
    assertThat(run("rm $ARCHIVE; ops/demo").output())
        .contains("could not be downloaded", "set JAVA_HOME");
    assertThat(folder.resolve("home/.jdks")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ops/demo", "ops/test"})
  void anotherSystemGetsOneSentence(String command) {
    Finished refused = run("program bin/uname 'echo Darwin'; " + command);
    assertThat(refused.output()).hasLineCount(1).contains("only on Linux");
    assertThat(refused.exitCode()).isEqualTo(2);
  }
}
