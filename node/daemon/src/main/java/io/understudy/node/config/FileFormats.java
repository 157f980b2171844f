package io.understudy.node.config;

import io.understudy.settings.Format;
import io.understudy.settings.gateway.FileKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Values that name files, relative to the directory of the configuration file, and checked while it
 * is read.
 *
 * @param remarks collects possible mistakes in usable files
 */
record FileFormats(Path base, Instant now, TotpCheck totp, List<String> remarks) {
  private static final Path NOWHERE = Path.of("/nonexistent");

  /** A check of a file; says nothing when it can be used. */
  private interface Check {
    void run(Path file) throws Format.Rejected;
  }

  /** For the keys of a gateway; the text is the absolute path. */
  Format<String> of(FileKind kind) {
    Format<Path> path =
        switch (kind) {
          case DIRECTORY -> matching("a directory", Files::isDirectory, "no such directory");
          case PROGRAM -> matching("a program", Files::isExecutable, "no such program");
          case FILE -> file();
          case USERNAME -> secret(SecretKind.USERNAME);
          case PASSWORD -> secret(SecretKind.PASSWORD);
          case TOTP_SECRET -> secret(SecretKind.TOTP);
          case SECRET_LINE -> secret(SecretKind.LINE);
          case WEB_API_KEYS -> consumerKeys();
          case CERTIFICATE -> certificate();
          case PRIVATE_KEY -> privateKey();
        };
    return new Format<>(
        path.expected(),
        NOWHERE.toString(),
        text -> path.parser().parse(text).toString(),
        text -> text);
  }

  private Format<Path> secret(SecretKind kind) {
    return checked(
        "a secret file",
        file ->
            SecretFile.checked(file, text -> kind.remark(text, totp))
                .ifPresent(remark -> remarks.add(file + ": " + remark)));
  }

  /** A secret file that may come and go. */
  Format<Path> viewerToken() {
    return checked("a file for the viewer token", PageConfig::check);
  }

  Format<Path> certificate() {
    return checked("a certificate file (PEM)", file -> PemFile.certificates(file, now));
  }

  Format<Path> privateKey() {
    return checked("a private key file (PEM)", PemFile::checkedKey);
  }

  Format<Path> revoked() {
    return checked("a file with revoked serial numbers", RevokedFile::read);
  }

  private Format<Path> consumerKeys() {
    return checked("a directory or file with the keys of the Web API", ConsumerKeyFiles::checked);
  }

  Format<Path> privateDirectory() {
    return described("a directory", PrivateDirectory::problem);
  }

  /** A file that may come and go. */
  Format<Path> file() {
    return matching("a file", path -> !Files.isDirectory(path), "a directory");
  }

  private Format<Path> matching(String expected, Predicate<Path> usable, String otherwise) {
    return described(
        expected,
        path -> usable.test(path) ? Optional.empty() : Optional.of(path + ": " + otherwise));
  }

  private Format<Path> described(String expected, Function<Path, Optional<String>> problem) {
    return checked(
        expected,
        path -> {
          Optional<String> sentence = problem.apply(path);
          if (sentence.isPresent()) {
            throw new Format.Rejected(sentence.get());
          }
        });
  }

  private Format<Path> checked(String expected, Check check) {
    return new Format<>(
        expected,
        NOWHERE,
        text -> {
          if (text.isBlank()) {
            throw new IllegalArgumentException(text);
          }
          Path path = base.resolve(text).normalize();
          check.run(path);
          return path;
        },
        Path::toString);
  }
}
