package io.understudy.bundle.doctor.check;

import com.google.common.base.CharMatcher;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Answer.Unknown;

/** Findings for questions that the machine did not answer. */
final class Unanswered {
  static final String AS_ROOT = "sudo understudy cluster doctor";

  private Unanswered() {}

  /**
   * For a command.
   *
   * @param debianPackage that contains it
   * @param byHand the command as an operator would run it
   */
  static Finding command(String subject, Unknown<?> unknown, String debianPackage, String byHand) {
    return switch (unknown.cause()) {
      case ABSENT ->
          new Finding(
              Symptom.TOOL_MISSING,
              subject,
              "It cannot be checked: " + clause(unknown),
              "sudo apt-get install " + debianPackage);
      case NOT_PERMITTED -> notPermitted(subject, unknown);
      case TIMED_OUT ->
          new Finding(
              Symptom.TOOL_HANGS,
              subject,
              "It cannot be checked: " + clause(unknown),
              "sudo " + byHand);
      case FAILED ->
          new Finding(
              Symptom.TOOL_FAILED,
              subject,
              "It cannot be checked: " + byHand + " says: " + clause(unknown),
              "sudo " + byHand);
    };
  }

  /** For a file that exists but cannot be read. */
  static Finding file(String path, Unknown<?> unknown) {
    return unknown.cause() == Answer.Cause.NOT_PERMITTED
        ? notPermitted(path, unknown)
        : new Finding(
            Symptom.TOOL_FAILED,
            path,
            "It cannot be checked: " + clause(unknown),
            "sudo ls -l " + path);
  }

  private static Finding notPermitted(String subject, Unknown<?> unknown) {
    return new Finding(
        Symptom.NOT_PERMITTED,
        subject,
        "This user is not allowed to check it: " + clause(unknown),
        AS_ROOT);
  }

  /** Ends with one full stop, whether or not the program wrote one. */
  private static String clause(Unknown<?> unknown) {
    return CharMatcher.is('.').trimTrailingFrom(unknown.sentence()) + ".";
  }
}
