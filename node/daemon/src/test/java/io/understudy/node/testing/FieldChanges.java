package io.understudy.node.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.spi.DriverException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives each field of some answers odd values, and then several fields at once, by a seed. Each
 * reading must end in a value or a {@link DriverException}.
 */
public final class FieldChanges {
  /** Stands for a field that is left out. */
  public static final String MISSING = "<missing>";

  /** Too large or too fine for each type that holds a number, and those that mean "unset". */
  public static final ImmutableList<String> NUMBERS =
      ImmutableList.of(
          "0",
          "-1",
          "99999999",
          "9223372036854775807",
          "9".repeat(36) + "E39",
          "1.7976931348623157E308",
          "1E-99",
          "100E2147483647",
          "1E9999999999");

  public static final ImmutableList<String> TEXTS =
      ImmutableList.of("", " ", "null", "unknown", "OPT", "9".repeat(5_000));

  private static final long SEED = Long.getLong("changes.seed", 1);
  private static final int MIXTURES = Integer.getInteger("changes.mixtures", 200);

  /** Reads the answers with these values in place of the recorded ones. */
  public interface Reading<F> {
    void read(Map<F, String> changes) throws DriverException;
  }

  private FieldChanges() {}

  /**
   * Fails at the first bug, and names its changes.
   *
   * @param central the fields that get every value; the seed chooses one for each other field
   */
  public static <F> void check(
      List<F> fields, Predicate<F> central, List<String> values, Reading<F> reading) {
    List<Map<F, String>> cases = new ArrayList<>();
    Random random = new Random(SEED);
    Supplier<String> anyValue = () -> values.get(random.nextInt(values.size()));
    for (F field : fields) {
      for (String value : central.test(field) ? values : List.of(anyValue.get())) {
        cases.add(Map.of(field, value));
      }
    }
    for (int i = 0; i < MIXTURES; i++) {
      Map<F, String> mixture = new LinkedHashMap<>();
      random
          .ints(4, 0, fields.size())
          .forEach(index -> mixture.put(fields.get(index), anyValue.get()));
      cases.add(mixture);
    }
    int refused = 0;
    for (Map<F, String> changes : cases) {
      try {
        reading.read(changes);
      } catch (DriverException _) {
        refused++;
      } catch (RuntimeException | AssertionError bug) {
        throw new AssertionError(
            "seed " + SEED + ", " + Maps.transformValues(changes, value -> Sentence.cut(value, 50)),
            bug);
      }
    }
    assertThat(refused).as("refused of %d", cases.size()).isBetween(1, cases.size() * 9 / 10);
  }
}
