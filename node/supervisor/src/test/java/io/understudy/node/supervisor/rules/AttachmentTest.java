package io.understudy.node.supervisor.rules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AttachmentTest {
  private static final Path OURS = Path.of("/var/lib/understudy-compose/live/override.yaml");

  @ParameterizedTest
  @CsvSource({
    "true, true, true, false, LINK",
    "true, true, false, true, LINE",
    "true, true, false, false, NONE_FOR_ENV",
    "true, false, true, true, NONE_FOR_OPTIONS",
    "false, true, true, true, NONE_FOR_PROGRAM"
  })
  void aLinkIsPreferredAndATrackedFileIsNeverChosen(
      boolean canOverride,
      boolean usual,
      boolean linkIsRead,
      boolean envIsFree,
      Attachment chosen) {
    assertThat(Attachment.choose(new Attachment.Facts(canOverride, usual, linkIsRead, envIsFree)))
        .isEqualTo(chosen);
  }

  @Test
  void theLineExtendsTheOwnersListOnceAndComesLast() {
    String own = "export COMPOSE_FILE=a.yaml:b.yaml\n";
    String line = "COMPOSE_FILE=\"${COMPOSE_FILE}${COMPOSE_PATH_SEPARATOR:-:}" + OURS + "\"\n";

    String env = Attachment.withLine(own + line + "SIZE=1\n", List.of(Path.of("/a.yaml")), OURS);

    assertThat(env).isEqualTo(own + "SIZE=1\n" + line);
    assertThat(Attachment.withoutLine(env)).isEqualTo(own + "SIZE=1\n");
    assertThat(Attachment.sets(line, "COMPOSE_FILE")).isFalse();
  }

  @Test
  void theLineHasQuotesAndVariablesOnlyWhereItNeedsThem() {
    List<Path> plain = List.of(Path.of("/a.yaml"));

    assertThat(Attachment.withLine("", plain, OURS))
        .isEqualTo("COMPOSE_FILE=/a.yaml:" + OURS + "\n");
    assertThat(Attachment.withLine("", List.of(Path.of("/my stack/a.yaml")), OURS))
        .isEqualTo("COMPOSE_FILE=\"/my stack/a.yaml:" + OURS + "\"\n");
    assertThat(Attachment.withLine("COMPOSE_PATH_SEPARATOR=,\n", plain, OURS))
        .endsWith("/a.yaml${COMPOSE_PATH_SEPARATOR:-:}" + OURS + "\"\n");
  }

  @Test
  void aListAfterAByteOrderMarkIsExtendedToo() {
    String own = new String("\uFEFFCOMPOSE_FILE=a.yaml:b.yaml\r\n".getBytes(UTF_8), ISO_8859_1);

    String env = Attachment.withLine(own, List.of(Path.of("/a.yaml")), OURS);

    assertThat(env).startsWith(own + "COMPOSE_FILE=\"${COMPOSE_FILE}");
  }

  @Test
  void anEnvWithoutALastLineBreakIsReturnedAsItWas() {
    String env = Attachment.withLine("SIZE=1", List.of(Path.of("/a.yaml")), OURS);

    assertThat(env).startsWith("SIZE=1\n COMPOSE_FILE=");
    assertThat(Attachment.withoutLine(env)).isEqualTo("SIZE=1");
  }
}
