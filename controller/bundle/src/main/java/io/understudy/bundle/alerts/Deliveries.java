package io.understudy.bundle.alerts;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** The channels of a configuration, and what Alertmanager's log says about a message to each. */
final class Deliveries {
  /** The receiver {@code notes} is left out, because {@code people} has its channels too. */
  private static final ImmutableList<String> RECEIVERS =
      ImmutableList.of("people", "own", "heartbeat");

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int REASON_MAX = 300;
  private static final String ID = "\\w+/\\w+\\[\\d+]";
  private static final Pattern FAILURE =
      Pattern.compile(
          "(" + ID + "): notify retry canceled.*? attempts: (.*?)(?=;?\\s" + ID + ": |\\z)",
          Pattern.DOTALL);

  /** An address can be a secret. */
  private static final Pattern ADDRESS = Pattern.compile("https?://[^\\s\"]*[^\\s\":]");

  /** The user's name of each channel, by Alertmanager's, such as {@code own/slack[0]}. */
  private final Map<String, String> channels = new LinkedHashMap<>();

  private final Map<String, Optional<String>> failures = new HashMap<>();

  Deliveries(String config) throws IOException {
    for (JsonNode receiver : tree(config).path("receivers")) {
      String name = receiver.path("name").asText();
      if (RECEIVERS.contains(name)) {
        receiver.fieldNames().forEachRemaining(key -> add(name, key, receiver.path(key).size()));
      }
    }
  }

  private static JsonNode tree(String config) throws IOException {
    try {
      Object loaded = new Yaml(new SafeConstructor(new LoaderOptions())).load(config);
      return JSON.valueToTree(loaded);
    } catch (YAMLException _) {
      // Its message quotes the text, which has secrets.
      throw new IOException("Alertmanager's configuration is not plain YAML");
    }
  }

  private void add(String receiver, String key, int entries) {
    String kind = key.replace("_configs", "");
    for (int i = 0; i < entries; i++) {
      channels.put(
          "%s/%s[%d]".formatted(receiver, kind, i),
          switch (receiver) {
            case "people" -> kind;
            case "own" -> "receiver (" + kind + (entries > 1 ? " " + (i + 1) : "") + ")";
            default -> receiver;
          });
    }
  }

  /** Those that have a channel. */
  Stream<String> receivers() {
    return channels.keySet().stream().map(id -> id.substring(0, id.indexOf('/'))).distinct();
  }

  /** Takes a line of the log, at level debug and as JSON. */
  void read(String line) {
    JsonNode entry;
    try {
      entry = JSON.readTree(line);
    } catch (JsonProcessingException _) {
      // Some of its libraries write plain text.
      return;
    }
    String message = entry.path("msg").asText();
    if (message.equals("Notify success")) {
      String id = entry.path("receiver").asText() + "/" + entry.path("integration").asText();
      failures.putIfAbsent(id, Optional.empty());
    } else if (message.equals("Notify for alerts failed")) {
      FAILURE
          .matcher(entry.path("err").asText())
          .results()
          .forEach(each -> failures.putIfAbsent(each.group(1), Optional.of(shown(each.group(2)))));
    }
  }

  private static String shown(String error) {
    String text =
        ADDRESS.matcher(error).replaceAll("ADDRESS").replaceAll("[\\s\\p{Cc}]+", " ").strip();
    return Ascii.truncate(text, REASON_MAX, "...");
  }

  boolean complete() {
    return failures.keySet().containsAll(channels.keySet());
  }

  /** A channel about which the log is silent has failed. */
  ImmutableList<ChannelTrial.Delivery> results() {
    return channels.entrySet().stream()
        .map(each ->
            new ChannelTrial.Delivery(
                each.getValue(),
                failures.getOrDefault(
                    each.getKey(), Optional.of("Alertmanager reported no result"))))
        .collect(toImmutableList());
  }
}
