package io.understudy.node.supervisor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Declaration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PlaceTest {
  private static Place at(String path, boolean active) {
    return new Place("db", "postgres", path, Optional.empty(), "/data", active);
  }

  @Test
  void aLocalEntryAnswersOnlyTheMountThatItNames() {
    Declaration declared = Declaration.parse("live", "stays='/srv/app /srv/donn??es'\n");

    assertThat(at("/srv/app", true).lacksAnswer(declared)).isFalse();
    assertThat(at("/srv/données", true).lacksAnswer(declared)).isFalse();
    assertThat(at("/srv/app/pg", true).lacksAnswer(declared)).isTrue();
  }

  @Test
  void theStateAnswersNoMountBelowANearerAnswer() {
    Declaration declared =
        Declaration.parse(
            "live", "state=(/srv/app)\nstays='/srv /srv/app/tmp-*'\ncode='/srv/app/lib'\n");

    assertThat(at("/srv/app/lib/pg", true).lacksAnswer(declared)).isTrue();
    assertThat(at("/srv/app/tmp-1/pg", true).lacksAnswer(declared)).isTrue();
    assertThat(at("/srv/app/lib", true).lacksAnswer(declared)).isFalse();
    assertThat(at("/srv/app/pg", true).lacksAnswer(declared)).isFalse();
  }

  @Test
  void besideAnotherNodeEachPlaceIsInherited() {
    Declaration declared = Declaration.parse("live", "lacks_state=true\npeers=(b=10.0.0.2:1)\n");

    assertThat(InheritedPlaces.of(declared)).accepts(at("/srv/pg", false), at("/srv/pg", true));
  }

  @Test
  void aSingleNodeWithoutStateInheritsOnlyWhatWasNotReported() {
    Declaration declared = Declaration.parse("live", "lacks_state=true\n");

    assertThat(InheritedPlaces.of(declared))
        .accepts(at("/srv/pg", false))
        .rejects(at("/srv/pg", true));
  }
}
