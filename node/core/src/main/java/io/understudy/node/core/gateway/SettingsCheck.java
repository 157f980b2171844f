package io.understudy.node.core.gateway;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;

/**
 * How the settings of a gateway program that is logged in compare with the declared ones.
 *
 * @param differences what differs, or could not be read; empty if nothing
 * @param remarks the same for settings that are not declared, which is not a fault
 * @param objection why trading programs must not reach it: whether it takes orders is not as
 *     declared, or is not known. Empty if they may
 */
@Immutable
public record SettingsCheck(String differences, String remarks, String objection) {
  /** Also for a program that has no such settings, or no session. */
  public static final SettingsCheck AGREES = new SettingsCheck("", "", "");

  public SettingsCheck {
    differences = Sentence.cut(differences);
    remarks = Sentence.cut(remarks);
    objection = Sentence.cut(objection);
  }

  public boolean objects() {
    return !objection.isEmpty();
  }
}
