package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * A box or a field of the program's configuration, and the value that it should have.
 *
 * @param name what messages call it
 * @param page its place in the dialog's tree
 * @param caption of the box, or the beginning of the field's label; a bar separates several
 * @param enforced false where a value that an operator has set by hand stays
 * @param usual whether a fresh program has the wanted value, so that the control may be missing
 * @param required whether it is an error if the program lacks the control
 */
record Control(
    String name,
    String page,
    boolean box,
    String caption,
    String wanted,
    boolean enforced,
    boolean usual,
    boolean required) {
  private static final String EXIT = "Lock and Exit";
  private static final DateTimeFormatter HALF_DAY =
      DateTimeFormatter.ofPattern("hh:mm", Locale.ROOT);

  /**
   * @param fresh its state in a fresh program
   */
  static Control box(String name, String page, String caption, boolean wanted, boolean fresh) {
    return new Control(
        name, page, true, caption, Boolean.toString(wanted), true, wanted == fresh, true);
  }

  static Control field(String name, String page, String label, String wanted) {
    return new Control(name, page, false, label, wanted, true, false, true);
  }

  /** The daily restart. The field's label follows what is chosen. */
  static ImmutableList<Control> restart(LocalTime time) {
    String half = time.getHour() < 12 ? "AM" : "PM";
    return ImmutableList.of(
        field("restart-time", EXIT, "Set Auto Log Off|Set Auto Restart", time.format(HALF_DAY)),
        box("restart-time " + half, EXIT, half, /* wanted= */ true, /* fresh= */ false),
        box("auto restart", EXIT, "Auto restart", /* wanted= */ true, /* fresh= */ false));
  }

  /** A box is then only read, and a field is only set while it is empty. */
  Control enforcedIf(boolean condition) {
    return new Control(name, page, box, caption, wanted, condition, usual, required);
  }

  Control requiredIf(boolean condition) {
    return new Control(name, page, box, caption, wanted, enforced, usual, condition);
  }

  /** The control's fields in a request to the agent. */
  ImmutableList<String> request() {
    return box
        ? ImmutableList.of(page, "box", caption, enforced ? wanted : "")
        : ImmutableList.of(page, enforced ? "field" : "empty-field", caption, wanted);
  }

  /** Whether the agent changes it when it finds this value. */
  boolean changes(String found) {
    return !found.equals(wanted) && (enforced || found.isEmpty());
  }
}
