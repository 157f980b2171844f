package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.node.core.gateway.SettingsCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What is known of the settings of one run of the program, and what follows from it. Pure.
 *
 * @param found the values that the dialog showed last
 * @param failure why the last visit failed; empty if it did not
 * @param apiRefuses whether the API said that it is read-only; empty if it has said nothing
 */
record SettingsReading(
    ImmutableList<Control> controls,
    ImmutableMap<Control, String> found,
    String failure,
    Optional<Boolean> apiRefuses) {
  private static final int NAMED_MAX = 3;

  static SettingsReading none(ImmutableList<Control> controls) {
    return new SettingsReading(
        controls, ImmutableMap.of(), "they have not been read yet", Optional.empty());
  }

  SettingsReading read(ImmutableMap<Control, String> values) {
    return new SettingsReading(controls, values, "", apiRefuses);
  }

  /** A value that differed may have been changed meanwhile, and is no longer known. */
  SettingsReading failed(String why) {
    return new SettingsReading(
        controls,
        ImmutableMap.copyOf(
            Maps.filterEntries(found, it -> it.getKey().wanted().equals(it.getValue()))),
        why,
        apiRefuses);
  }

  SettingsReading told(boolean refuses) {
    return new SettingsReading(controls, found, failure, Optional.of(refuses));
  }

  /** A read-only program shows a window whenever it is asked, so its ticked box is enough. */
  boolean needsApi() {
    return !(wantsReadOnly() && box().orElse(false));
  }

  SettingsCheck check() {
    return failure.isEmpty()
        ? new SettingsCheck(named(this::isFault), named(it -> !isFault(it)), objection())
        : new SettingsCheck("they could not be verified (" + failure + ")", "", objection());
  }

  /** Whether another try may help. It does not with a missing control or a value set by hand. */
  boolean isUnsettled() {
    return !failure.isEmpty()
        || !objection().isEmpty()
        || found.entrySet().stream().anyMatch(it -> it.getKey().changes(it.getValue()));
  }

  /** Why the program may not have the daemon's port. */
  Optional<String> portFailure() {
    return failure.isEmpty() ? difference(control(DeclaredSettings.PORT)) : Optional.of(failure);
  }

  private Control control(String name) {
    return controls.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  private Control readOnlyBox() {
    return control(DeclaredSettings.READ_ONLY);
  }

  private boolean wantsReadOnly() {
    return Boolean.parseBoolean(readOnlyBox().wanted());
  }

  private Optional<Boolean> box() {
    return Optional.ofNullable(found.get(readOnlyBox())).map(Boolean::valueOf);
  }

  /** A refusal proves it. Otherwise the box counts, and without a box the API's answer. */
  private Optional<Boolean> isReadOnly() {
    return apiRefuses.filter(refuses -> refuses).or(this::box).or(() -> apiRefuses);
  }

  private String objection() {
    if (isReadOnly().equals(Optional.of(wantsReadOnly()))) {
      return "";
    }
    return "%s, although ib-gateway.read-only is %s"
        .formatted(
            isReadOnly()
                .map(is -> is ? "IB Gateway's API stays read-only" : "IB Gateway takes orders")
                .orElse("IB Gateway does not show whether its API is read-only"),
            wantsReadOnly());
  }

  /** Whether a difference in that control contradicts the operator's file. */
  private boolean isFault(Control control) {
    String value = found.get(control);
    return value == null ? control.required() : control.changes(value);
  }

  private String named(Predicate<Control> which) {
    List<String> all =
        controls.stream().filter(which).flatMap(control -> difference(control).stream()).toList();
    return all.size() <= NAMED_MAX
        ? String.join("; ", all)
        : String.join("; ", all.subList(0, NAMED_MAX))
            + "; and %d more".formatted(all.size() - NAMED_MAX);
  }

  private Optional<String> difference(Control control) {
    String value = found.get(control);
    if (value == null) {
      return control.usual()
          ? Optional.empty()
          : Optional.of("this version has no known control for " + control.name());
    }
    if (value.equals(control.wanted())) {
      return Optional.empty();
    }
    return Optional.of(
        control.changes(value)
            ? "%s stays %s instead of %s"
                .formatted(control.name(), value.isEmpty() ? "empty" : value, control.wanted())
            : "%s was set to %s by hand and is not declared".formatted(control.name(), value));
  }
}
