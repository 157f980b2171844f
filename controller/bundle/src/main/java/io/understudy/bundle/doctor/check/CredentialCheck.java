package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.AlertCredential;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.Machine.FileFacts;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the secrets that are entered on the host exist, plain or sealed, and only root can read
 * them; that the programs which run have the present ones; and that other hosts have none. Their
 * contents are not read.
 */
final class CredentialCheck implements Check {
  static final String DIRECTORY = "/etc/understudy/credentials/";
  static final String HANDED_OVER = "/run/credentials/";
  static final String RENEWED = "/run/understudy-secrets";
  private static final int MODE = 0600;
  private static final String OWNER = "root:root";

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    manifest.credentials().forEach(name -> findings.add(credential(name, machine)));
    if (manifest.credentials().isEmpty()
        && machine.filesBelow(DIRECTORY)
            instanceof Answer.Known<ImmutableList<String>>(var paths)) {
      paths.forEach(path ->
          findings.add(
              new Finding(
                  Symptom.SECRET_MISPLACED,
                  path,
                  "A host of role "
                      + manifest.role().toString().toLowerCase(Locale.ROOT)
                      + " never logs in to IBKR and should have no gateway secrets.",
                  "sudo shred -u " + path)));
    }
    return findings.build();
  }

  private static Finding credential(String name, Machine machine) {
    String plain = DIRECTORY + name;
    String sealed = plain + ".cred";
    Answer<FileFacts> found = machine.file(plain);
    String path = plain;
    if (found instanceof Answer.Unknown<FileFacts>(Answer.Cause cause, _)
        && cause == Answer.Cause.ABSENT) {
      found = machine.file(sealed);
      path = sealed;
    }
    return switch (found) {
      case Answer.Known<FileFacts>(FileFacts facts) -> judge(name, path, facts, machine);
      case Answer.Unknown<FileFacts> unknown when unknown.cause() == Answer.Cause.ABSENT ->
          new Finding(
              Symptom.CREDENTIAL_MISSING,
              plain,
              "The credential is missing, and so is its sealed form "
                  + sealed
                  + "; without it understudyd does not start.",
              "understudy cluster apply, which asks for it");
      case Answer.Unknown<FileFacts> unknown -> Unanswered.file(path, unknown);
    };
  }

  private static Finding judge(String name, String path, FileFacts facts, Machine machine) {
    return unusable(name, path, facts)
        .or(() -> notInUse(name, path, machine))
        .orElse(Finding.healthy(path, "It exists, and only root can read it."));
  }

  private static Optional<Finding> unusable(String name, String path, FileFacts facts) {
    if (facts.size() == 0) {
      return Optional.of(
          new Finding(Symptom.CREDENTIAL_EMPTY, path, "The credential is empty.", setting(name)));
    }
    if (facts.mode() != MODE || !facts.owner().equals(OWNER)) {
      return Optional.of(
          new Finding(
              Symptom.CREDENTIAL_OPEN,
              path,
              "mode and owner: %s %s (expected: 0600 %s)"
                  .formatted(facts.octal(), facts.owner(), OWNER),
              "sudo chown " + OWNER + " " + path + " && sudo chmod 0600 " + path));
    }
    return Optional.empty();
  }

  /** systemd makes its copy when the unit starts; {@code secret set} makes later ones. */
  private static Optional<Finding> notInUse(String name, String path, Machine machine) {
    String unit =
        Stream.of(AlertCredential.values()).anyMatch(each -> each.credential().equals(name))
            ? "understudy-alertmanager.service"
            : "understudyd.service";
    String atStart = HANDED_OVER + unit + "/" + name;
    if (!(machine.file(atStart) instanceof Answer.Known<FileFacts>)) {
      return Optional.empty();
    }
    ImmutableList.Builder<String> find =
        ImmutableList.<String>builder().add("find", path, "-newer", atStart);
    if (machine.filesBelow(RENEWED) instanceof Answer.Known<ImmutableList<String>>(var copies)) {
      copies.stream().filter(copy -> copy.endsWith("." + name)).forEach(c -> find.add("-newer", c));
    }
    return switch (machine.output(find.build())) {
      case Answer.Known<String>(String newer) when newer.isBlank() -> Optional.empty();
      case Answer.Known<String> _ ->
          Optional.of(
              new Finding(
                  Symptom.CREDENTIAL_NOT_IN_USE,
                  path,
                  "It was changed after " + unit + " started, which still has the old value.",
                  setting(name)));
      case Answer.Unknown<String> unknown -> Optional.of(Unanswered.file(path, unknown));
    };
  }

  private static String setting(String name) {
    return "sudo understudy secret set " + name;
  }
}
