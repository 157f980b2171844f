package io.understudy.controller.webapi;

import io.understudy.controller.client.Failure;
import io.understudy.oauth.AccessKeys;
import io.understudy.oauth.KeyFile;
import io.understudy.oauth.KeysException;
import io.understudy.oauth.NewKeys;
import io.understudy.oauth.PackedKeys;
import io.understudy.settings.Format;
import io.understudy.settings.SavedText;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A private directory with the keys of one application. */
public final class KeyFolder {
  private static final FileAttribute<?> PRIVATE_DIRECTORY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
  private static final FileAttribute<?> PRIVATE_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
  private static final Set<PosixFilePermission> NOT_FOR_OTHERS =
      EnumSet.of(
          PosixFilePermission.GROUP_READ,
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE);

  private static final long BYTES_MAX = 1 << 20;

  private final Path directory;

  public KeyFolder(Path directory) {
    this.directory = directory;
  }

  /** Writes new keys; refuses to replace any. */
  public void create() {
    requirePosixPermissions();
    try {
      Files.createDirectories(directory, PRIVATE_DIRECTORY);
      for (KeyFile file : KeyFile.values()) {
        if (Files.exists(directory.resolve(file.fileName()))) {
          throw inUse(directory.resolve(file.fileName()));
        }
      }
      for (String publicFile : List.of(NewKeys.PUBLIC_SIGNATURE, NewKeys.PUBLIC_ENCRYPTION)) {
        if (Files.exists(directory.resolve(publicFile))) {
          throw inUse(directory.resolve(publicFile));
        }
      }
      for (Map.Entry<String, String> file : NewKeys.make(new SecureRandom()).entrySet()) {
        Path path = directory.resolve(file.getKey());
        Files.writeString(Files.createFile(path, PRIVATE_FILE), file.getValue());
      }
    } catch (FileAlreadyExistsException e) {
      throw inUse(Path.of(e.getFile()));
    } catch (IOException e) {
      throw Failure.usage(directory + " cannot be written: " + e.getMessage() + ".");
    }
  }

  private void requirePosixPermissions() {
    if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      throw Failure.usage(
          "Keys need a file system with POSIX permissions; run this on Linux or macOS.");
    }
  }

  private static Failure inUse(Path file) {
    return Failure.usage(
        file + " exists, and IBKR may know its keys; name another directory for new ones.");
  }

  /** Reads all keys and checks that they belong together. */
  public AccessKeys read() {
    return keys(texts());
  }

  /** Writes all keys into one new private file, after the same checks. */
  public AccessKeys pack(Path file) {
    Map<KeyFile, String> texts = texts();
    AccessKeys keys = keys(texts);
    try {
      Files.writeString(Files.createFile(file, PRIVATE_FILE), PackedKeys.of(texts));
      return keys;
    } catch (FileAlreadyExistsException _) {
      throw Failure.usage(file + " exists and was not changed; name another file.");
    } catch (IOException e) {
      throw Failure.usage(file + " cannot be written: " + e.getMessage() + ".");
    }
  }

  private Map<KeyFile, String> texts() {
    requirePosixPermissions();
    Map<KeyFile, String> texts = new EnumMap<>(KeyFile.class);
    boolean client = Files.exists(directory.resolve(KeyFile.CLIENT_ID.fileName()));
    for (KeyFile file : client ? KeyFile.OF_CLIENT : KeyFile.OF_CONSUMER) {
      texts.put(file, text(directory.resolve(file.fileName()), file));
    }
    return texts;
  }

  private AccessKeys keys(Map<KeyFile, String> texts) {
    try {
      return AccessKeys.of(texts);
    } catch (KeysException e) {
      throw Failure.usage(directory.resolve(e.file().fileName()) + ": " + e.getMessage() + ".");
    }
  }

  private static String text(Path file, KeyFile kind) {
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw Failure.usage(file + ": larger than 1 MiB (expected: one key).");
      }
      String text = SavedText.of(Files.readAllBytes(file));
      if (Files.getPosixFilePermissions(file).stream().anyMatch(NOT_FOR_OTHERS::contains)) {
        throw Failure.usage(file + ": others may read or write it; run `chmod 600 " + file + "`.");
      }
      return text;
    } catch (Format.Rejected e) {
      throw Failure.usage(file + ": " + e.sentence() + ".");
    } catch (NoSuchFileException _) {
      throw Failure.usage(
          file
              + ": no such file; "
              + switch (kind) {
                case CONSUMER_KEY, ACCESS_TOKEN, ACCESS_TOKEN_SECRET ->
                    "put in it what IBKR showed when the keys were registered.";
                case CLIENT_ID, CLIENT_KEY_ID -> "put in it the value from IBKR's message.";
                case SIGNATURE_KEY, ENCRYPTION_KEY, PARAMETERS, CLIENT_KEY ->
                    "copy the file whose public part IBKR has.";
              });
    } catch (IOException | UnsupportedOperationException e) {
      throw Failure.usage(file + ": cannot be read (" + e.getMessage() + ").");
    }
  }
}
