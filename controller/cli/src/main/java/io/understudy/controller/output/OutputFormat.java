package io.understudy.controller.output;

/** What {@code -o} takes. Only json and yaml are stable for programs. */
public enum OutputFormat {
  table,
  json,
  yaml
}
