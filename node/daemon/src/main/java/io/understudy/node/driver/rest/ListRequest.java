package io.understudy.node.driver.rest;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request for one of the lists that IBKR gives once in five seconds.
 *
 * @param target path and query
 * @param takesMoreDays whether a longer list of executions will do. A trading program gets only the
 *     days that it has asked for
 * @param beforeVerdict whether orders wait for the daemon's comparison, whose lists then go first
 * @param onSent run when another request leaves that will answer this one
 */
public record ListRequest(
    String target, boolean takesMoreDays, boolean beforeVerdict, Runnable onSent) {
  private static final Pattern DAYS = Pattern.compile("(?<=[?&])days=([1-7])(?=&|$)");

  /** 0 if it names none. IBKR then lists its current day, whose beginning is not known. */
  public static int days(String target) {
    Matcher found = DAYS.matcher(target);
    return found.find() ? Integer.parseInt(found.group(1)) : 0;
  }

  /**
   * Whether the answer to another request for the same page is as good as its own.
   *
   * @param onlyAccount empty unless the login is known to have just one. Naming that one changes
   *     nothing
   */
  boolean isAnsweredBy(ListRequest other, String onlyAccount) {
    int moreDays = days(other.target) - days(target);
    return (moreDays == 0 || (takesMoreDays && moreDays > 0))
        && filters(onlyAccount).equals(other.filters(onlyAccount));
  }

  private List<String> filters(String onlyAccount) {
    return Splitter.onPattern("[?&]")
        .omitEmptyStrings()
        .splitToStream(DAYS.matcher(target).replaceFirst(""))
        .skip(1)
        .filter(parameter -> !parameter.equals("accountId=" + onlyAccount))
        .toList();
  }
}
