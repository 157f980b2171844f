package io.understudy.bundle.doctor.check;

import com.google.errorprone.annotations.Immutable;

/**
 * One result of a check, healthy ones included.
 *
 * @param subject what it is about: an interface with its peer, a path, a unit
 * @param sentence complete, and without secrets
 * @param remedy a command, or a sentence if no command helps; empty for a healthy result
 */
@Immutable
public record Finding(Symptom symptom, String subject, String sentence, String remedy) {
  static Finding healthy(String subject, String sentence) {
    return new Finding(Symptom.HEALTHY, subject, sentence, "");
  }

  public Severity severity() {
    return symptom.severity();
  }
}
