package io.understudy.node.supervisor.model;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A JSON value in which all that is missing reads as empty. Nobody changes its element. */
public record Json(JsonElement element) {
  public static final Json ABSENT = new Json(JsonNull.INSTANCE);

  /** Empty if the text is no JSON. The parser's words may quote a password, so they are dropped. */
  public static Optional<Json> parse(String text) {
    try {
      return Optional.of(new Json(JsonParser.parseString(text))).filter(Json::isPresent);
    } catch (JsonParseException _) {
      return Optional.empty();
    }
  }

  public Json get(String... path) {
    JsonElement found = element;
    for (String key : path) {
      if (!(found instanceof JsonObject object) || !object.has(key)) {
        return ABSENT;
      }
      found = object.get(key);
    }
    return new Json(found);
  }

  public boolean isPresent() {
    return !element.isJsonNull();
  }

  public Optional<String> findText() {
    return element.isJsonPrimitive() ? Optional.of(element.getAsString()) : Optional.empty();
  }

  public String text() {
    return findText().orElse("");
  }

  public long number() {
    return element instanceof JsonPrimitive value && value.isNumber() ? value.getAsLong() : 0;
  }

  /** All but null and false, as older versions of Compose write {@code external} as an object. */
  public boolean isSet() {
    return isPresent() && !text().equals("false");
  }

  public List<Json> items() {
    return element instanceof JsonArray array
        ? array.asList().stream().map(Json::new).toList()
        : List.of();
  }

  public Map<String, Json> fields() {
    Map<String, Json> fields = new LinkedHashMap<>();
    if (element instanceof JsonObject object) {
      object.asMap().forEach((key, value) -> fields.put(key, new Json(value)));
    }
    return fields;
  }

  /** The keys of an object, or the texts of a list. Compose's files allow both forms. */
  public List<String> names() {
    return element.isJsonObject()
        ? List.copyOf(fields().keySet())
        : items().stream().map(Json::text).toList();
  }

  public JsonObject copyOfObject() {
    return element instanceof JsonObject object ? object.deepCopy() : new JsonObject();
  }

  public static JsonArray arrayOf(Collection<String> texts) {
    JsonArray array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }

  public static JsonObject objectOf(Map<String, String> texts) {
    JsonObject object = new JsonObject();
    new TreeMap<>(texts).forEach(object::addProperty);
    return object;
  }
}
