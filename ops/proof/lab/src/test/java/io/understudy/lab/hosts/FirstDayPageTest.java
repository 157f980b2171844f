package io.understudy.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FirstDayPageTest {
  private static final Path CHECKOUT = Path.of("../../..");

  @Test
  void thePageHasTheCommandsOfTheReadmeInTheirOrder() {
    List<String> readme = new ArrayList<>(Readme.withOwnGateway(CHECKOUT));
    readme.addAll(Readme.in(CHECKOUT).toThree());
    readme.addAll(Readme.toLeave(CHECKOUT));
    FirstDayPage page = FirstDayPage.in(CHECKOUT);

    assertThat(page.text()).contains("\n    " + readme.removeFirst() + "\n");
    assertThat(
            page.commands().stream().map(each -> each.line().replace(KeptGateway.HOME + "/", "")))
        .containsSubsequence(readme);
  }

  @Test
  void aSampleMayLeaveOutOnlyWhatItMarks() {
    FirstDayPage.Command command =
        new FirstDayPage("```console\n$ a\n$ b\n...\nDone: ... hosts\n```\n").commands().get(1);

    assertThat(command.difference("installing\nDone: 3 hosts\n")).isEmpty();
    assertThat(command.difference("installing\nFailed: 3 hosts\n")).isPresent();
    assertThat(command.difference("Done: 3 hosts\nwarning\n")).isPresent();
  }
}
