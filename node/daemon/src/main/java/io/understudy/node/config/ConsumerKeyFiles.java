package io.understudy.node.config;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.spi.DriverException;
import io.understudy.oauth.AccessKeys;
import io.understudy.oauth.KeyFile;
import io.understudy.oauth.KeysException;
import io.understudy.oauth.PackedKeys;
import io.understudy.settings.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/**
 * The keys of IBKR's Web API: a directory with one file for each, or all of them packed in one
 * file. Nobody else may read them.
 */
public final class ConsumerKeyFiles {
  private ConsumerKeyFiles() {}

  /**
   * Reads and checks all keys.
   *
   * @param keys a directory or a file
   * @throws DriverException permanent, with one sentence that names file and remedy, never the
   *     contents
   */
  public static AccessKeys read(Path keys) throws DriverException {
    return FileReading.orFail(() -> checked(keys));
  }

  @CanIgnoreReturnValue // Callers that only check ignore them.
  static AccessKeys checked(Path keys) throws Format.Rejected {
    return Files.isDirectory(keys)
        ? inDirectory(keys)
        : SecretFile.checked(keys, ConsumerKeyFiles::packed);
  }

  /** The sentence lacks its subject, the file. */
  static AccessKeys packed(String text) throws Format.Rejected {
    Map<KeyFile, String> texts = PackedKeys.unpack(text);
    if (texts.isEmpty()) {
      throw new Format.Rejected(
          "holds no keys of the Web API (expected: what understudy webapi pack has written)");
    }
    try {
      return AccessKeys.of(texts);
    } catch (KeysException e) {
      throw new Format.Rejected(e.file().fileName() + ": " + e.getMessage());
    }
  }

  private static AccessKeys inDirectory(Path directory) throws Format.Rejected {
    Map<KeyFile, String> texts = new EnumMap<>(KeyFile.class);
    boolean client = Files.exists(directory.resolve(KeyFile.CLIENT_ID.fileName()));
    for (KeyFile file : client ? KeyFile.OF_CLIENT : KeyFile.OF_CONSUMER) {
      texts.put(file, SecretFile.checkedText(directory.resolve(file.fileName())));
    }
    try {
      return AccessKeys.of(texts);
    } catch (KeysException e) {
      throw new Format.Rejected(directory.resolve(e.file().fileName()) + ": " + e.getMessage());
    }
  }
}
