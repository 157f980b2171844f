package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Now;
import io.understudy.node.sim.Search;
import io.understudy.testing.MutatedCode;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes mutants: replaces the text, compiles that one file in memory against the built classes, and
 * loads core and simulation again around it, so that the run uses nothing of the real core.
 */
final class Workshop {
  private static final String ROOT = "io.understudy.node.";
  private static final List<String> RELOADED =
      List.of(ROOT + "core.", ROOT + "sim.", ROOT + "loop.EpochGuard", ROOT + "spi.LeaseGuard");

  /** One class of each place that core and simulation use. */
  private static final List<Class<?>> LIBRARIES =
      List.of(
          Now.class,
          Workshop.class,
          Splitter.class,
          RecordBuilder.class,
          Immutable.class,
          Nullable.class);

  /** What the real core does in a search and seed; many mutants share one. */
  private static final Map<String, Supplier<Optional<String>>> CONTROLS = new ConcurrentHashMap<>();

  private Workshop() {}

  /**
   * Returns the judge's sentence on the mutant's promise. Fails unless a seed breaks that promise
   * with the mutant, and passes without it.
   */
  static String find(Search search, Mutant mutant)
      throws IOException, ReflectiveOperationException {
    boolean searches = !Boolean.getBoolean("mutants.listedSeedsOnly");
    return find(
        search,
        mutant,
        searches ? search.seeds().toArray() : new long[0],
        seed -> control(search, seed));
  }

  /**
   * @param otherSeeds tried if a change of the core has made the mutant's own seed miss
   * @param control what a seed does without the mutant
   */
  static String find(
      Search search, Mutant mutant, long[] otherSeeds, LongFunction<Optional<String>> control)
      throws IOException, ReflectiveOperationException {
    Class<?> reloaded =
        Class.forName(
            Search.class.getName(), true, MutatedCode.load(mutated(mutant), LIBRARIES, RELOADED));
    Object mutated = reloaded.getField(search.name()).get(null);
    Method failure = reloaded.getMethod("failure", long.class);
    String instead = "nothing";
    for (long seed :
        LongStream.concat(LongStream.of(mutant.seed()), LongStream.of(otherSeeds))
            .distinct()
            .toArray()) {
      String seen = ((Optional<?>) failure.invoke(mutated, seed)).map(String::valueOf).orElse("");
      if (seen.startsWith(mutant.promise() + ": ")) {
        assertThat(control.apply(seed))
            .as("seed %d without the mutant '%s'", seed, mutant)
            .isEmpty();
        System.out.printf(
            "Mutant: %s. Found by seed %d%s: %s%n",
            mutant, seed, seed == mutant.seed() ? "" : " (list this seed)", seen);
        return seen;
      }
      instead = seen.isEmpty() ? instead : seen;
      if (seed == mutant.seed()) {
        System.out.printf("Mutant: %s. Its seed %d misses, and found %s%n", mutant, seed, instead);
      }
    }
    throw new AssertionError(
        "no seed breaks %s with the mutant '%s'; the search found %s"
            .formatted(mutant.promise(), mutant, instead));
  }

  private static Optional<String> control(Search search, long seed) {
    return CONTROLS
        .computeIfAbsent(search + " " + seed, _ -> Suppliers.memoize(() -> search.failure(seed)))
        .get();
  }

  /** The files that the mutant changes, by name. */
  private static Map<String, String> mutated(Mutant mutant) throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String known = files.get(edit.file());
      String source = known == null ? Files.readString(path(edit.file())) : known;
      files.put(edit.file(), MutatedCode.replaceOnce(source, edit.from(), edit.to()));
    }
    return files;
  }

  private static Path path(String file) {
    Path main = Path.of("src/main/java/io/understudy/node", file);
    return Files.exists(main) ? main : Path.of("src/test/java/io/understudy/node", file);
  }
}
