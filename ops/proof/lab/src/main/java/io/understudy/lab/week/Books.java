package io.understudy.lab.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.lab.cluster.LabCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The common books of a storm's programs, as their database would have them: all executions up to
 * the first that no program has booked yet. One thread.
 */
final class Books {
  /** The periodic comparison gives programs two minutes to book a fill. */
  private static final Duration FAR_BEHIND = Duration.ofSeconds(90);

  private final Map<Integer, ObjectNode> rows = new TreeMap<>();
  private final Map<Path, Instant> delivered = new HashMap<>();
  private int executions;
  private Instant firstUnbooked = Instant.MAX;
  private String lastExecution = "";
  private Instant changed = Instant.now();

  /**
   * @param contract in the form of the broker's positions
   */
  void add(JsonNode contract, long quantity) {
    ObjectNode row = rows.computeIfAbsent(contract.path("conid").asInt(), _ -> row(contract));
    row.put("quantity", row.path("quantity").asLong() + quantity);
    changed = Instant.now();
  }

  void follow(Audit audit) {
    Set<String> booked =
        audit.engine().of("booked").stream()
            .map(line -> line.path("execution").asText())
            .collect(Collectors.toSet());
    JsonNode all = audit.broker().path("executions");
    while (booked.contains(all.path(executions).path("id").asText())) {
      JsonNode execution = all.get(executions++);
      add(execution, execution.path("quantity").asLong());
      lastExecution = execution.path("id").asText();
    }
    firstUnbooked =
        all.has(executions)
            ? Instant.parse(all.get(executions).path("time").asText())
            : Instant.MAX;
  }

  boolean areFarBehind() {
    return firstUnbooked.isBefore(Instant.now().minus(FAR_BEHIND));
  }

  /** Writes them with their time, unless that file has them already. */
  void deliverTo(Path file) {
    if (changed.equals(delivered.put(file, changed))) {
      return;
    }
    ObjectNode books = JsonNodeFactory.instance.objectNode();
    books.putArray("positions").addAll(rows.values());
    if (!lastExecution.isEmpty()) {
      books.put("lastExecution", lastExecution);
    }
    try {
      Path draft = Files.writeString(Path.of(file + ".new"), books.toString());
      Files.move(
          Files.setLastModifiedTime(draft, FileTime.from(changed)),
          file,
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  private static ObjectNode row(JsonNode contract) {
    ObjectNode row = JsonNodeFactory.instance.objectNode().put("account", LabCluster.ACCOUNT);
    row.put("instrument", contract.path("conid").asText());
    row.put("class", contract.path("assetClass").asText("STK"));
    return contract.has("expiry") ? row.put("expiry", contract.path("expiry").asText()) : row;
  }
}
