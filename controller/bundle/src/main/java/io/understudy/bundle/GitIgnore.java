package io.understudy.bundle;

import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;

/** Keeps the secrets in a new folder out of a repository that the folder happens to be in. */
public final class GitIgnore {
  public static final String FILE_NAME = ".gitignore";

  private GitIgnore() {}

  /** Makes git ignore everything in the folder. */
  public static void write(Path folder) throws IOException {
    AtomicFile.replace(folder.resolve(FILE_NAME), "*\n", AtomicFile.PRIVATE);
  }
}
