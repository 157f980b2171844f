package io.understudy.lab.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.lab.process.Finished;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which version a checkout builds, and how dpkg orders it. */
@SystemTier
final class VersionTest {
  /** A repository of version 7.0.0, whose commits are a minute apart. */
  private static final String CHECKOUT =
      """
      set -e
      (cd "$1" && cp -a --parents ops/package ops/packages/release "$2")
      export GIT_CONFIG_GLOBAL=/dev/null TZ=JST-9
      commit() {
        minute=$((minute + 1))
        git add --all
        GIT_COMMITTER_DATE=2027-01-02T03:0$minute:00Z git -c user.name=test -c user.email=test@localhost commit -qm change
      }
      edit() { mkdir -p "$(dirname "$1")"; echo >>"$1"; }
      begin() { sed -i "0,/<version>.*</s//<version>$1</" pom.xml; echo "## $1" >CHANGELOG.md; commit; }
      release() { ops/package declare >/dev/null; commit; }
      git init -q -b main
      begin 7.0.0
      """;

  @TempDir private Path folder;

  private List<String> versions(String script) {
    Finished finished = ScriptCopy.run(folder, CHECKOUT + script);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output().lines().toList();
  }

  private static void assertUpgrade(String from, String to) {
    // dpkg only warns of a malformed version.
    assertThat(Finished.outputOf(List.of("dpkg", "--compare-versions", from, "lt", to))).isEmpty();
  }

  @Test
  void eachBuildUpgradesTheOneBefore() {
    List<String> built =
        versions(
            """
            ops/package version
            edit controller/bundle/src/main/host/a; ops/package version
            commit; ops/package version
            release; ops/package version
            edit controller/bundle/src/main/host/a; ops/package version
            commit; ops/package version
            begin 7.0.1; ops/package version
            release; ops/package version
            """);
    assertThat(built)
        .map(version -> version.replaceFirst("\\.[0-9a-f]{8}", ".COMMIT"))
        .containsExactly(
            "7.0.0~20270102030100.COMMIT",
            "7.0.0~20270102030100.COMMIT.dirty",
            "7.0.0~20270102030200.COMMIT",
            "7.0.0",
            "7.0.0+20270102030200.COMMIT.dirty",
            "7.0.0+20270102030400.COMMIT",
            "7.0.1~20270102030500.COMMIT",
            "7.0.1");
    for (int i = 1; i < built.size(); i++) {
      assertUpgrade(built.get(i - 1), built.get(i));
    }
  }

  @Test
  void aReleaseNeedsNeitherTagNorHistory() {
    String script =
        """
        release
        git clone -q --depth 1 "file://$PWD" "a clone"; rm -rf .git; cd "a clone"
        ops/package version
        rm -rf .git; ops/package version
        edit controller/bundle/src/main/host/a; ops/package version
        """;
    assertThat(versions(script)).containsExactly("7.0.0", "7.0.0", "7.0.0+0.unknown");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pom.xml",
        "node/core/src/main/A.java",
        "node/bin/understudyd",
        "ops/packages/understudy/control",
        "ops/image/understudy-init"
      })
  void aChangedSourceIsNotTheRelease(String file) {
    assertThat(versions("release; edit " + file + "; commit; ops/package version"))
        .singleElement()
        .asString()
        .startsWith("7.0.0+");
  }

  @Test
  void documentsTestsAndBuildOutputDoNotCount() {
    String script =
        """
        release
        for folder in docs node/daemon/src/test ops/proof/lab/src/main node/daemon/target/bin; do edit $folder/a; done
        commit; ops/package version
        """;
    assertThat(versions(script)).containsExactly("7.0.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pom.xml", "node/bin/new", "node/bin/ignored.iml"})
  void sourcesThatACloneWouldLackAreNotDeclared(String file) {
    Finished refused = ScriptCopy.run(folder, CHECKOUT + "edit " + file + "; ops/package declare");
    assertThat(refused.output()).contains("commit or remove", file);
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(folder.resolve("ops/packages/released")).doesNotExist();
  }

  @Test
  void aTagOnUndeclaredSourcesIsRefused() {
    Finished refused = ScriptCopy.run(folder, CHECKOUT + "ops/package release --tag v7.0.0");
    assertThat(refused.output()).contains("these sources are version 7.0.0~");
    assertThat(refused.exitCode()).isEqualTo(2);
  }
}
