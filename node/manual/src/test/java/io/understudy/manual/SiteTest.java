package io.understudy.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SiteTest {
  private static final Pattern REFERENCE = Pattern.compile("<(?:a href|img src)=\"([^\"]*)\"");
  private static final String PAGE = "runbooks/alerts/A.md";

  private static String page(String markdown) {
    return Page.render(PAGE, markdown, Set.of(PAGE, "docs/b.md", "docs/c.svg"));
  }

  @Test
  void everyLinkOfEveryPageLeadsToAPageAndItsHeading() throws IOException {
    Map<String, String> site = new TreeMap<>();
    Site.render(Path.of("..", ".."))
        .forEach((path, bytes) -> site.put(path, new String(bytes, UTF_8)));
    List<URI> links = new ArrayList<>();
    site.forEach((path, text) ->
        REFERENCE
            .matcher(text)
            .results()
            .map(match -> URI.create("/" + path).resolve(match.group(1)))
            .filter(link -> !link.isAbsolute() && !link.getPath().equals("/"))
            .forEach(links::add));

    assertThat(links).hasSizeGreaterThan(500);
    assertThat(links)
        .filteredOn(link -> {
          String target = site.get(link.getPath().substring(1));
          return target == null
              || (link.getFragment() != null
                  && !target.contains(" id=\"" + link.getFragment() + "\""));
        })
        .isEmpty();
    assertThat(site.getOrDefault(Site.INDEX, "").lines())
        .contains("runbooks/alerts/NodeDown.html", "runbooks/procedures/failover.html")
        .hasSize(site.size() - 1);
  }

  @Test
  void aLinkToAFileThatIsNotServedNamesIt() {
    assertThat(page("[b](../../docs/b.md#top), [the *code*](../../node/A.java), [x](https://x.md)"))
        .contains("<a href=\"/docs/b.html#top\">b</a>", "<a href=\"https://x.md\">x</a>")
        .contains(", the <em>code</em> (<code>node/A.java</code> in Understudy's repository), ");
  }

  @Test
  void aPictureThatIsNotServedFailsTheBuild() {
    assertThat(page("![drawn](../../docs/c.svg)"))
        .contains("<img src=\"/docs/c.svg\" alt=\"drawn\"");
    assertThatThrownBy(() -> page("![a screenshot](d.png)")).hasMessageContainingAll(PAGE, "d.png");
  }

  @Test
  void commentsAreLeftOutAndOtherHtmlIsText() {
    assertThat(page("# `<A>` & B\n\n<!-- scenario: x -->\n\n<script>1</script>\n\nfor <NODE>"))
        .contains("<title>&lt;A> &amp; B (", "&lt;script&gt;1", "for &lt;NODE&gt;")
        .doesNotContain("scenario", "<script");
  }

  @Test
  void aCommandIsToldFromItsPromptAndItsOutput() {
    for (String block : List.of("```console step\nb# ls <x\nfile\n```", "    b# ls <x\n    file")) {
      assertThat(page(block))
          .contains(
              "<code><span class=\"prompt\">b# </span><span class=\"command\">ls &lt;x</span>\n</code>"
                  + "<code class=\"output\">file\n</code>");
    }
  }

  @Test
  void aCommandOfSeveralLinesStaysOne() {
    assertThat(page("    a \\\n      b &&\n      c |\n      d\n    e"))
        .contains("\"command\">a \\\n  b &amp;&amp;\n  c |\n  d</span>", "\"command\">e</span>");
  }

  @Test
  void aCellNamesItsColumn() {
    assertThat(page("| x |\n|---|\n| 0 |\n\n| `a` | b |\n|---|---|\n| 1 | 2 |\n| 3 | 4 |"))
        .contains("<td data-name=\"a\">3</td>", "<td data-name=\"b\">4</td>");
  }

  @Test
  void aSecondBuildWritesOnlyWhatChangedAndRemovesWhatIsGone(@TempDir Path folder)
      throws IOException {
    byte[] one = {'1'};
    Site.write(Map.of("a/same", one, "a/changed", one, "gone", one), folder);
    FileTime old = FileTime.fromMillis(0);
    Files.setLastModifiedTime(folder.resolve("a/same"), old);

    Site.write(Map.of("a/same", one, "a/changed", new byte[] {'2'}), folder);

    assertThat(Files.getLastModifiedTime(folder.resolve("a/same"))).isEqualTo(old);
    assertThat(folder.resolve("a/changed")).hasContent("2");
    assertThat(folder.resolve("gone")).doesNotExist();
  }
}
