package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the files say.
 *
 * @param values what the program receives, by name
 * @param stated also what a later file overrules, and what never reaches the program
 */
record Settings(ImmutableMap<String, Setting> values, ImmutableList<Setting> stated) {
  static final Settings NONE = of(List.of());

  /** The last one of a name counts. */
  static Settings of(Collection<Setting> settings) {
    return new Settings(
        settings.stream()
            .collect(
                ImmutableMap.toImmutableMap(Setting::name, setting -> setting, (_, last) -> last)),
        ImmutableList.copyOf(settings));
  }

  Settings and(Settings later) {
    return new Settings(
        ImmutableMap.<String, Setting>builder()
            .putAll(values)
            .putAll(later.values)
            .buildKeepingLast(),
        ImmutableList.<Setting>builder().addAll(stated).addAll(later.stated).build());
  }

  /** The same statements, of which the program does not receive those with these names. */
  Settings without(Predicate<String> names) {
    return new Settings(
        ImmutableMap.copyOf(Maps.filterKeys(values, name -> !names.test(name))), stated);
  }

  Settings unreceived() {
    return without(_ -> true);
  }

  /** The first of these that has a text, or else the first that may have one. */
  Optional<Setting> first(List<String> names) {
    List<Setting> set = names.stream().flatMap(name -> get(name).stream()).toList();
    return set.stream()
        .filter(setting -> !setting.text().isBlank())
        .findFirst()
        .or(() -> set.stream().findFirst());
  }

  Optional<Setting> get(String name) {
    return Optional.ofNullable(values.get(name)).filter(Setting::isSet);
  }

  /** Those that are set. */
  Map<String, String> texts() {
    return Maps.transformValues(Maps.filterValues(values, Setting::isSet), Setting::text);
  }

  Optional<String> text(String name) {
    return get(name).map(Setting::text).filter(text -> !text.isBlank());
  }

  @Override
  public String toString() {
    return "Settings" + values.keySet();
  }
}
