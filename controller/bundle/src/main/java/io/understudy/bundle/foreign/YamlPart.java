package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.understudy.settings.ConfigException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** A part of one compose file. A list of parts is the same place in files that compose merges. */
final class YamlPart {
  private static final Tag RESET = new Tag("!reset");
  private static final Tag OVERRIDE = new Tag("!override");
  private static final ImmutableSet<String> TRUTH =
      ImmutableSet.of("true", "True", "TRUE", "false", "False", "FALSE");
  private static final Pattern PLAIN_NUMBER = Pattern.compile("0|-?[1-9]\\d{0,17}");
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?i)[-+]?(?:0x[\\da-f_]+|0[ob][\\d_]+|\\.inf|\\.nan"
              + "|(?:\\d[\\d_]*+\\.?|\\.\\d)[\\d_]*+(?:e[-+]?\\d+)?)"
              + "|\\d{4}-\\d\\d?-\\d\\d?(?:[t ].*)?");

  private final Path file;
  private final Node node;

  private YamlPart(Path file, Node node) {
    this.file = file;
    this.node = node;
  }

  /** Compose merges the documents of one file like several files. */
  static List<YamlPart> documents(Path file, String text) throws ConfigException {
    List<YamlPart> documents = new ArrayList<>();
    try {
      for (Node document : new Yaml(new LoaderOptions()).composeAll(new StringReader(text))) {
        documents.add(new YamlPart(file, document));
      }
      return documents;
    } catch (YAMLException e) {
      // Its message quotes the file, which may have a password there.
      throw e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
          ? Refusal.at(file, marked.getProblemMark().getLine() + 1, "is not valid YAML")
          : Refusal.of(file, "", "is not valid YAML");
    }
  }

  /** For each key, what the files say. The tags !reset and !override discard the earlier files. */
  static Map<String, List<YamlPart>> merged(List<YamlPart> parts) throws ConfigException {
    Map<String, List<YamlPart>> all = new LinkedHashMap<>();
    for (YamlPart part : parts) {
      part.entries()
          .forEach((key, value) -> {
            if (value.isReset() || value.node.getTag().equals(OVERRIDE)) {
              all.remove(key);
            }
            if (!value.isReset() && !value.isNull()) {
              all.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
            }
          });
    }
    return all;
  }

  /** The items of all lists; a part that is no list is one item. */
  static List<YamlPart> items(List<YamlPart> parts) {
    return parts.stream()
        .flatMap(part ->
            (part.node instanceof SequenceNode list ? list.getValue() : List.of(part.node))
                .stream().map(item -> new YamlPart(part.file, item)))
        .filter(item -> !item.isReset())
        .toList();
  }

  /** Empty unless this is a mapping. */
  Map<String, YamlPart> entries() throws ConfigException {
    Map<String, YamlPart> entries = new LinkedHashMap<>();
    collect(entries, Sets.newIdentityHashSet());
    return entries;
  }

  /** A mapping's own keys win over those that {@code <<} brings, of which the first one wins. */
  private void collect(Map<String, YamlPart> entries, Set<Node> seen) throws ConfigException {
    if (!(node instanceof MappingNode mapping) || !seen.add(node)) {
      return;
    }
    Set<String> own = new HashSet<>();
    List<YamlPart> brought = new ArrayList<>();
    for (NodeTuple entry : mapping.getValue()) {
      YamlPart key = new YamlPart(file, entry.getKeyNode());
      YamlPart value = new YamlPart(file, entry.getValueNode());
      if (!own.add(key.written())) {
        throw key.refused("repeats a key, which compose refuses (remove one of the two)");
      }
      if (key.node.getTag().equals(Tag.MERGE)) {
        brought.add(value);
      } else {
        entries.putIfAbsent(key.written(), value);
      }
    }
    for (YamlPart other : items(brought)) {
      other.collect(entries, seen);
    }
  }

  Optional<YamlPart> get(String key) throws ConfigException {
    return Optional.ofNullable(entries().get(key)).filter(part -> !part.isNull());
  }

  /** The value under a key of this mapping, or the given text if it has none. */
  Value value(String key, String standard, Variables variables) throws ConfigException {
    Optional<YamlPart> part = get(key);
    return part.isPresent() ? part.get().value(variables) : Value.of(standard);
  }

  Value value(Variables variables) throws ConfigException {
    String text = written();
    if (node instanceof ScalarNode scalar && scalar.isPlain()) {
      if (TRUTH.contains(text)) {
        return Value.of(text.toLowerCase(Locale.ROOT));
      }
      if (NUMBER.matcher(text).matches() && !PLAIN_NUMBER.matcher(text).matches()) {
        return Value.of(text).with(Value.Doubt.NUMBER);
      }
    }
    return Interpolation.of(text, variables, file, line());
  }

  /** The text before variables are replaced. */
  String written() throws ConfigException {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw refused("has a list or a mapping where compose expects a text (put it in quotes)");
  }

  boolean isMapping() {
    return node instanceof MappingNode;
  }

  boolean isNull() {
    return node.getTag().equals(Tag.NULL);
  }

  boolean isReset() {
    return node.getTag().equals(RESET);
  }

  Path file() {
    return file;
  }

  ConfigException refused(String sentence) {
    return Refusal.at(file, line(), sentence);
  }

  private int line() {
    return node.getStartMark().getLine() + 1;
  }
}
