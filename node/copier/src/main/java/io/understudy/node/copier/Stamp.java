package io.understudy.node.copier;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names one instant of the state.
 *
 * @param time in milliseconds since 1970
 * @param last the engine had ended
 */
record Stamp(long epoch, long sequence, long time, boolean last) {
  static final String NUMBER = "(0|[1-9][0-9]{0,17})";

  private static final Pattern FORM =
      Pattern.compile(NUMBER + "-" + NUMBER + "-" + NUMBER + " (final|running)");

  /** Empty if the note has none. */
  static Optional<Stamp> in(Note note) {
    Matcher parts = FORM.matcher(note.one("name") + " " + note.one("kind"));
    return parts.matches()
        ? Optional.of(
            new Stamp(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                parts.group(4).equals("final")))
        : Optional.empty();
  }

  /** A note that has a stamp, or {@link Note#EMPTY} if the file is missing. */
  static Note noteIn(Path file) throws IOException {
    Optional<Note> note = Note.read(file);
    if (note.isPresent() && in(note.orElseThrow()).isEmpty()) {
      throw new IOException(file + " is damaged; remove it");
    }
    return note.orElse(Note.EMPTY);
  }

  Note on(Note note) {
    return note.with("name", epoch + "-" + sequence + "-" + time).with("kind", kind());
  }

  /** As the daemon reads it. */
  String words() {
    return epoch + " " + sequence + " " + time + " " + kind();
  }

  private String kind() {
    return last ? "final" : "running";
  }
}
