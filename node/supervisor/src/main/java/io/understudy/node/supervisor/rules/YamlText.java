package io.understudy.node.supervisor.rules;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.understudy.node.supervisor.model.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the structure of YAML that Compose has accepted, so it refuses nothing. All its values are
 * texts, and only those on one line are exact.
 */
final class YamlText {
  private static final String QUOTED =
      "(?<![^\\s\\[{,:])(?:\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\n]++|'')*+')";
  private static final Pattern COMMENT = Pattern.compile("(" + QUOTED + ")|(?<!\\S)#.*");
  private static final Pattern PUNCTUATION = Pattern.compile(QUOTED + "|[\\[\\]{},]");
  private static final Pattern ANCHOR_OR_TAG = Pattern.compile("\\s*(?:&(\\S+)|!\\S*)");
  private static final Pattern ITEM = Pattern.compile("\\s*-(?!\\S)");
  private static final Pattern KEY =
      Pattern.compile("\\s*+(?:(" + QUOTED + ") *:|(?![\"'\\[{]|-\\s)(.+?):(?!\\S))");
  private static final int DEPTH_MAX = 50;

  private final Map<String, JsonElement> anchors = new HashMap<>();

  private YamlText() {}

  static List<Json> documents(String file) {
    String text = COMMENT.matcher(file.replaceAll("[\\r\\uFEFF]", "")).replaceAll("$1");
    YamlText reader = new YamlText();
    return Stream.of(text.split("(?m)^---(?!\\S)", -1))
        .map(document -> new Json(reader.read(document, 0)))
        .toList();
  }

  private JsonElement read(String text, int depth) {
    String value = text.strip();
    if (depth > DEPTH_MAX || value.isEmpty()) {
      return JsonNull.INSTANCE;
    }
    Matcher mark = ANCHOR_OR_TAG.matcher(text);
    if (mark.lookingAt()) {
      JsonElement marked = read(after(mark, text), depth + 1);
      if (mark.group(1) != null) {
        anchors.put(mark.group(1), marked);
      }
      return marked;
    }
    if (ITEM.matcher(text).lookingAt()) {
      return list(blocks(text, ITEM).stream().map(item -> item.replaceFirst("-", " ")), depth);
    }
    return switch (value.charAt(0)) {
      case '*' -> anchors.getOrDefault(value.substring(1), JsonNull.INSTANCE);
      case '[' -> list(inBrackets(value).stream(), depth);
      case '{' -> mapping(inBrackets(value), depth);
      case '|', '>' -> new JsonPrimitive(value.replaceFirst(".*", "").strip());
      default ->
          KEY.matcher(text).lookingAt()
              ? mapping(blocks(text, KEY), depth)
              : new JsonPrimitive(unquoted(value));
    };
  }

  private JsonArray list(Stream<String> items, int depth) {
    JsonArray list = new JsonArray();
    items.forEachOrdered(item -> list.add(read(item, depth + 1)));
    return list;
  }

  private JsonObject mapping(List<String> entries, int depth) {
    JsonObject mapping = new JsonObject();
    for (String entry : entries) {
      Matcher key = KEY.matcher(entry);
      if (key.lookingAt()) {
        String name = unquoted(key.group(key.group(1) == null ? 2 : 1).strip());
        mapping.add(name, read(after(key, entry), depth + 1));
      }
    }
    Json merged = new Json(mapping).get("<<");
    Stream.concat(Stream.of(merged), merged.items().stream())
        .flatMap(other -> other.fields().entrySet().stream())
        .forEachOrdered(
            field -> mapping.asMap().putIfAbsent(field.getKey(), field.getValue().element()));
    return mapping;
  }

  /** The rest keeps its columns. */
  private static String after(Matcher start, String text) {
    return start.group().replaceAll("\\S", " ") + text.substring(start.end());
  }

  /** Each begins with a line that has that start in the column of the first one. */
  private static List<String> blocks(String text, Pattern start) {
    List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
    List<String> blocks = new ArrayList<>();
    int from = 0;
    for (int at = 1; at <= lines.size(); at++) {
      if (at == lines.size()
          || (column(lines.get(at)) == column(lines.getFirst())
              && start.matcher(lines.get(at)).lookingAt())) {
        blocks.add(String.join("\n", lines.subList(from, at)));
        from = at;
      }
    }
    return blocks;
  }

  private static int column(String line) {
    return line.length() - line.stripLeading().length();
  }

  private static List<String> inBrackets(String value) {
    List<String> parts = new ArrayList<>();
    Matcher sign = PUNCTUATION.matcher(value).region(1, value.length());
    int from = 1;
    int depth = 1;
    while (depth > 0 && sign.find()) {
      depth += "[{".contains(sign.group()) ? 1 : "]}".contains(sign.group()) ? -1 : 0;
      if (depth == 0 || (depth == 1 && sign.group().equals(","))) {
        parts.add(value.substring(from, sign.start()));
        from = sign.end();
      }
    }
    return parts;
  }

  private static String unquoted(String value) {
    if (value.length() > 1 && value.startsWith("'") && value.endsWith("'")) {
      return value.substring(1, value.length() - 1).replace("''", "'");
    }
    return value.startsWith("\"") ? Json.parse(value).map(Json::text).orElse(value) : value;
  }
}
