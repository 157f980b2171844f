package io.understudy.node.spi;

import io.understudy.node.spi.ExpectedRow.Values;

/**
 * Builds the error messages for a row of expected positions.
 *
 * @param where the source and the place in it
 */
record RowRefusal(String where, Values values) {
  /** The value is missing, or is not of the kind that the noun names. */
  DriverException invalid(String value, String noun, String expected) {
    String subject = subject(value);
    return says(subject.isEmpty() ? "no " + noun : subject + "not a valid " + noun, expected);
  }

  /** The value is not of the kind that the noun names, which may also be left out. */
  DriverException invalidOptional(String value, String noun, String expected) {
    return says(subject(value) + "not a valid " + noun, expected);
  }

  /** The value contradicts another one. */
  DriverException contradictory(String value, String verdict, String expected) {
    return says(subject(value) + verdict, expected);
  }

  private String subject(String value) {
    return values == Values.HIDDEN || value.isEmpty()
        ? ""
        : "'" + ExpectedRow.shown(value) + "' is ";
  }

  private DriverException says(String sentence, String expected) {
    return DriverException.permanentError(
        where + ": " + sentence + " (expected: " + expected + ")");
  }
}
