package io.understudy.bundle.authority;

import java.nio.file.Path;
import java.util.Optional;

/** Stores keys and certificates by their name within the authority's folder. */
interface KeyStorage {
  /** For messages. */
  Path path(String name);

  /** The content of a file; empty when there is none. */
  Optional<String> read(String name);

  /** Replaces or makes a file. */
  void write(String name, String content);

  /** Deletes a folder with its contents, if it exists. */
  void delete(String name);
}
