package io.understudy.node.spi;

import java.util.Optional;
import java.util.regex.Pattern;

/** The execution that one reading of a source names as the last one in the books. */
public final class LastExecution {
  public static final String COLUMN = "last_execution";

  private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,69}");

  private String id = "";
  private boolean usable = true;

  /** Takes what one row says, which may be nothing. */
  public void add(String text) {
    String said = ExpectedRow.trimmed(text);
    if (!said.isEmpty() && !said.equals(id)) {
      usable &= id.isEmpty() && ID.matcher(said).matches();
      id = said;
    }
  }

  public Optional<String> id() {
    return Optional.of(id).filter(_ -> usable && !id.isEmpty());
  }

  /** Not a refusal: the positions can be compared without it. */
  public Optional<String> remark() {
    return usable
        ? Optional.empty()
        : Optional.of(
            "ignored the last execution (expected: IBKR's id, like 0000e0d5.6554ba3c.01.01, and the same in every row)");
  }
}
