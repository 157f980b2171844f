package io.understudy.lab.upgrade;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.lab.cluster.Interruptions;
import io.understudy.lab.cluster.Interruptions.Interruption;
import io.understudy.lab.process.LabException;
import java.util.List;
import java.util.Optional;

/**
 * Fails if a line of the history, or an interruption, is gone or changed since it was last seen.
 */
final class KeptHistory {
  private static final JsonMapper JSON = new JsonMapper();

  private List<JsonNode> lines = List.of();
  private Optional<Interruptions> interruptions = Optional.empty();

  /** Takes the JSON of {@code history}, with all lines. */
  void expectLines(String json) {
    List<JsonNode> now;
    try {
      now = JSON.readTree(json).path("entries").valueStream().toList();
    } catch (JsonProcessingException e) {
      throw new LabException("The command line printed something else than JSON: " + json, e);
    }
    List<JsonNode> lost = lines.stream().filter(line -> !now.contains(line)).toList();
    if (now.isEmpty() || !lost.isEmpty()) {
      throw new LabException("The history has " + now.size() + " lines, and has lost " + lost);
    }
    lines = now;
  }

  /** A node may still fill in unknown time, and count a login. */
  void expectInterruptions(Interruptions now) {
    interruptions.ifPresent(before -> {
      boolean kept =
          before.entries().stream()
              .filter(entry -> !entry.isUnknown())
              .allMatch(entry -> now.entries().stream().anyMatch(each -> isSame(entry, each)));
      if (!kept || !now.from().equals(before.from())) {
        throw new LabException("The interruptions were " + before + ", and are " + now);
      }
    });
    interruptions = Optional.of(now);
  }

  private static boolean isSame(Interruption before, Interruption now) {
    return now.from().equals(before.from())
        && now.to().equals(before.to())
        && now.cause().equals(before.cause())
        && now.logins() >= before.logins();
  }
}
