package io.understudy.lab.week;

/** What a long run measures, and how much of it a process may use. */
enum Resource {
  HEAP("live heap, KB", Bound.TOTAL, 40_960),
  HEAP_BESIDES_ORDERS("live heap without remembered orders, KB", Bound.LEVEL, 1_024),
  /** Those that work are also in the last comparison. */
  ORDERS("remembered orders", Bound.TOTAL, 10_100),
  THREADS("threads", Bound.LEVEL, 3),
  FILES("open files", Bound.LEVEL, 4),
  CHILDREN("child processes", Bound.LEVEL, 0),
  MEMORY("resident memory, MB", Bound.TOTAL, 320),
  STATE("state directory without the journal, KB", Bound.LEVEL, 1_024),
  JOURNAL("journal, KB", Bound.HOURLY, 4_096),
  LOG("log, KB", Bound.HOURLY, 1_024),
  RECORDS("records", Bound.TOTAL, 256),
  RECORDS_SIZE("size of the records, KB", Bound.TOTAL, 1_024),
  DATA("data directory, KB", Bound.TOTAL, 65_536),
  /** 80 MB, and 3,600 writes of 56 KB between two clean-ups. */
  DATA_WITH_REST("data directory with REST, KB", Bound.TOTAL, 283_648);

  /** What the limit applies to. */
  enum Bound {
    /** The rise from the first samples to the last. */
    LEVEL("rise"),

    /** The greatest sample. */
    TOTAL("most"),

    /** The growth in an hour. */
    HOURLY("an hour");

    final String label;

    Bound(String label) {
      this.label = label;
    }
  }

  final String label;
  final Bound bound;
  final long limit;

  Resource(String label, Bound bound, long limit) {
    this.label = label;
    this.bound = bound;
    this.limit = limit;
  }
}
