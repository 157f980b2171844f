package io.understudy.controller.output;

import io.understudy.controller.text.Fields;
import io.understudy.v1.Cluster;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Drill;
import io.understudy.v1.DrillPlan;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Holdings;
import io.understudy.v1.ListInterruptionsResponse;
import io.understudy.v1.PreflightResponse;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.Window;
import java.util.List;

/** Shows what a verb found out, on standard output. One implementation for each kind of reader. */
public interface Printer {
  void status(Cluster cluster);

  /** In the order given. */
  void history(List<HistoryEntry> entries);

  /** A table folds the routine ones, unless all are wanted. A document always has all. */
  void interruptions(ListInterruptionsResponse response, boolean all);

  /** In the order given. */
  void discrepancies(String gateway, List<Discrepancy> discrepancies);

  void holdings(Holdings holdings);

  /** In the order given. */
  void windows(List<Window> windows);

  /** The end of a halt that also cancelled orders. People have been shown the halt before. */
  void cancellation(String gateway, Result halt);

  /** What was done to a silence on each node. */
  void silence(SilenceChange change);

  /** One line of a stream. */
  void event(HistoryEntry entry);

  /** The end of an operation. */
  void result(String gateway, Result result);

  /** An operation that was accepted and continues by itself. */
  void accepted(Progress last);

  /** Whether a drill may begin, and what it would do. */
  void preflight(String gateway, DrillPlan plan, PreflightResponse response);

  /** In the order given. */
  void drills(List<Drill> drills);

  /** How a drill ended, or how it stands. */
  void drill(Drill drill);

  /** A short text, and the same as data for programs. */
  void fact(String text, Fields data);
}
