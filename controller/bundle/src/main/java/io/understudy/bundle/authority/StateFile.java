package io.understudy.bundle.authority;

/** The state on disk, and the only class that changes it, on disk first. */
final class StateFile {
  private static final String FILE = "state";

  private final Folder folder;
  private State state;

  private StateFile(Folder folder, State state) {
    this.folder = folder;
    this.state = state;
  }

  static StateFile create(Folder folder, State state) {
    folder.write(FILE, StateFormat.text(state));
    return new StateFile(folder, state);
  }

  static StateFile open(Folder folder) {
    String text =
        folder
            .read(FILE)
            .orElseThrow(() ->
                new AuthorityException(
                    folder.path(FILE)
                        + " is missing: name the authority's folder with --authority, or restore"
                        + " it from a backup."));
    try {
      return new StateFile(folder, StateFormat.parse(text));
    } catch (IllegalArgumentException e) {
      throw new AuthorityException(
          "%s cannot be used, %s: restore it from a backup."
              .formatted(folder.path(FILE), e.getMessage()));
    }
  }

  State state() {
    return state;
  }

  void save(State changed) {
    if (!changed.equals(state)) {
      folder.write(FILE, StateFormat.text(changed));
      state = changed;
    }
  }
}
