package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.StateCopies;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.InstalledFile;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.List;

/** Whether the engines' state can be copied and put in place, and what was set aside. */
final class StateCheck implements Check {

  static ImmutableList<String> command(String settings) {
    return ImmutableList.of(StateCopies.COPIER, "--check", settings);
  }

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return manifest.files().stream()
        .map(InstalledFile::target)
        .filter(StateCopies::isSettings)
        .flatMap(settings -> findings(settings, machine).stream())
        .collect(toImmutableList());
  }

  private static ImmutableList<Finding> findings(String settings, Machine machine) {
    String byHand = String.join(" ", command(settings));
    return switch (machine.output(command(settings))) {
      case Answer.Known<String>(String text) ->
          text.lines().map(line -> finding(line, settings, byHand)).collect(toImmutableList());
      case Answer.Unknown<String> unknown ->
          ImmutableList.of(Unanswered.command(settings, unknown, "understudy-node", byHand));
    };
  }

  /** From the copier's line: kind, subject, sentence and remedy, separated by tabs. */
  private static Finding finding(String line, String settings, String byHand) {
    List<String> fields = Splitter.on('\t').splitToList(line);
    if (fields.size() != 4) {
      return Unanswered.command(
          settings, new Answer.Unknown<>(Answer.Cause.FAILED, line), "understudy-node", byHand);
    }
    Symptom symptom =
        switch (fields.get(0)) {
          case "sound" -> Symptom.HEALTHY;
          case "aside" -> Symptom.STATE_SET_ASIDE;
          case "crowded" -> Symptom.STATE_SET_ASIDE_FULL;
          default -> Symptom.STATE_UNUSABLE;
        };
    return new Finding(symptom, fields.get(1), fields.get(2), fields.get(3));
  }
}
