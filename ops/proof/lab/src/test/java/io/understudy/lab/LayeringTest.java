package io.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.LabException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * Who may use whom. A package uses only those that its row names, and each row names only those of
 * the rows before, so there is no cycle. A new package needs a row.
 */
final class LayeringTest {
  private static final String ROOT = "io.understudy.lab.";
  private static final ImmutableList<String> BASE =
      ImmutableList.of("process", "cluster", "trading");
  private static final ImmutableMap<String, ImmutableList<String>> MAY_USE =
      ImmutableMap.<String, ImmutableList<String>>builder()
          .put("process", ImmutableList.of())
          .put("cluster", ImmutableList.of("process"))
          .put("trading", ImmutableList.of("process", "cluster"))
          .put("fault", BASE)
          .put("week", ImmutableList.of("process", "cluster", "trading", "fault"))
          .put("runbook", BASE)
          .put(
              "hosts",
              ImmutableList.of("process", "cluster", "trading", "fault", "week", "runbook"))
          .put("upgrade", BASE)
          .put("alert", BASE)
          .put("manual", ImmutableList.of("process", "cluster", "trading", "fault", "alert"))
          .put("fixtures", ImmutableList.of("process", "cluster", "trading", "fault", "manual"))
          .put("demo", ImmutableList.of("process", "cluster", "trading", "fault", "week"))
          .buildOrThrow();

  /** A line of jdeps: the one package uses the other. */
  private static final Pattern USE =
      Pattern.compile(" *io\\.understudy\\.lab\\.(\\w+) +-> io\\.understudy\\.lab\\.(\\w+) .*");

  @Test
  void aPackageUsesOnlyThoseThatItsRowNames() throws Exception {
    ImmutableList<Matcher> uses =
        packagesUsed()
            .lines()
            .map(USE::matcher)
            .filter(Matcher::matches)
            .collect(ImmutableList.toImmutableList());

    assertThat(uses).isNotEmpty();
    assertThat(uses)
        .as("move what both need to the lower one, or hand it over as an argument")
        .allSatisfy(use ->
            assertThat(MAY_USE.getOrDefault(use.group(1), ImmutableList.of()))
                .as("%s%s may use", ROOT, use.group(1))
                .contains(use.group(2)));
  }

  @Test
  void aRowNamesOnlyPackagesOfTheRowsBefore() {
    ImmutableList<String> order = MAY_USE.keySet().asList();

    MAY_USE.forEach((own, others) ->
        assertThat(order.subList(0, order.indexOf(own))).as(own).containsAll(others));
  }

  private static String packagesUsed() throws Exception {
    StringWriter out = new StringWriter();
    StringWriter errors = new StringWriter();
    String classes =
        LabException.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    int status =
        ToolProvider.findFirst("jdeps")
            .orElseThrow()
            .run(
                new PrintWriter(out),
                new PrintWriter(errors),
                "-verbose:package",
                "--regex",
                "io\\.understudy\\.lab\\..*",
                classes);
    assertThat(status).as("%s%s", out, errors).isZero();
    return out.toString();
  }
}
