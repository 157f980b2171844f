package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.ToolSettings;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Mode;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Live or paper. A wrong guess would trade with real money, so the answer is live only when a file
 * says live and none says paper, or when the operator settles what the files leave open. A default
 * of paper counts only where it is certain, because a live gateway must not become a paper one
 * either.
 */
final class ModeChoice {
  private static final ImmutableSet<Mode> LIVE = ImmutableSet.of(Mode.LIVE);
  private static final ImmutableSet<Mode> PAPER = ImmutableSet.of(Mode.PAPER);
  private static final String ASK = "add --mode live or --mode paper";

  private ModeChoice() {}

  /**
   * Chooses.
   *
   * @param asked the option {@code --mode}
   * @param checks gets what the operator should review
   */
  static ImmutableSet<Mode> of(
      Setup setup, ForeignProgram program, Optional<Mode> asked, Map<String, String> checks)
      throws ConfigException {
    Settings settings = setup.settings();
    Optional<Setting> own =
        settings
            .get("DUAL_MODE")
            .filter(dual -> dual.text().equals("yes") && program.runsBoth())
            .map(dual -> new Setting(dual.file(), dual.name(), Value.of("both")))
            .or(() ->
                program.mode().stream().flatMap(name -> settings.get(name).stream()).findFirst());
    Optional<Setting> paper = settings.stated().stream().filter(ModeChoice::saysPaper).findFirst();
    if (own.isEmpty() || own.get().needsShell()) {
      return asked.isPresent()
          ? settled(asked.get(), paper, checks)
          : missing(setup, program, own, paper);
    }
    Setting stated = own.get();
    ImmutableSet<Mode> modes = program.modes().get(stated.word());
    if (modes == null) {
      throw stated.refused(
          "is neither live nor paper (expected: %s)"
              .formatted(String.join(", ", program.modes().keySet())));
    }
    if (modes.size() > 1) {
      requireNoPaperMode(settings, stated);
    }
    Optional<String> dispute =
        modes.equals(LIVE)
            ? paper.map(other -> "says live, but %s says paper".formatted(other.place()))
            : otherFile(setup, program, stated).map(other -> "differs from " + other.place());
    if (dispute.isPresent()) {
      return settled(
          asked.orElseThrow(() -> stated.refused(dispute.get() + ": make them agree, or " + ASK)),
          paper,
          checks);
    }
    if (asked.isPresent() && !modes.equals(ImmutableSet.of(asked.get()))) {
      throw stated.refused(
          "does not agree with --mode %s, which only settles a missing mode: change the file, or omit the option"
              .formatted(Format.printConstant(asked.get())));
    }
    if (modes.equals(LIVE) && stated.name().equals("TradingMode") && setup.container().isEmpty()) {
      checks.put(stated.name(), "says live, but IBC's start script wins: check its TRADING_MODE");
    }
    return modes;
  }

  /** Beside two logins, only a mode disagrees: other settings may well be for the paper login. */
  private static void requireNoPaperMode(Settings settings, Setting both) throws ConfigException {
    for (Setting other : settings.stated()) {
      if (ForeignProgram.all(ForeignProgram::mode).contains(other.name()) && saysPaper(other)) {
        throw both.refused(
            "runs a live login too, but %s says paper: make them agree".formatted(other.place()));
      }
    }
  }

  /** Outside compose, no rule says that paper in one file wins over live in another. */
  private static Optional<Setting> otherFile(Setup setup, ForeignProgram program, Setting stated) {
    if (setup.container().isPresent() || !PAPER.equals(program.modes().get(stated.word()))) {
      return Optional.empty();
    }
    return setup.settings().stated().stream()
        .filter(other -> other.name().equals(stated.name()))
        .filter(other -> program.modes().getOrDefault(other.word(), PAPER).contains(Mode.LIVE))
        .findFirst();
  }

  private static ImmutableSet<Mode> settled(
      Mode asked, Optional<Setting> paper, Map<String, String> checks) {
    if (asked == Mode.LIVE) {
      paper.ifPresent(other ->
          checks.put(other.name(), "says paper in " + other.file() + ", but --mode chose live"));
    }
    return ImmutableSet.of(asked);
  }

  private static ImmutableSet<Mode> missing(
      Setup setup, ForeignProgram program, Optional<Setting> own, Optional<Setting> paper)
      throws ConfigException {
    if (own.isPresent()) {
      throw own.get().refused(Refusal.shell(own.get().value().variable()) + ", or " + ASK);
    }
    if (program.paper()) {
      return byDefault(setup, program);
    }
    throw Refusal.of(
        setup.files(),
        program.mode().getLast(),
        paper
                .map(other ->
                    "is not set; %s says paper, but %s does not receive or read that"
                        .formatted(other.place(), program.name()))
                .orElse("is not set, and import does not guess live")
            + ": "
            + ASK);
  }

  /** Other images have the same variables, and ibctl trades live without this one. */
  private static ImmutableSet<Mode> byDefault(Setup setup, ForeignProgram program)
      throws ConfigException {
    if (setup.mountsIbcontrollerFile()) {
      throw Refusal.of(
          setup.files(),
          program.mode().getLast(),
          "is not set, and import does not read %s, which may set the mode: %s"
              .formatted(Setup.IBCONTROLLER_FILE, ASK));
    }
    if (setup.container().stream()
        .flatMap(container -> container.unchanged().stream())
        .noneMatch(ToolSettings::isIbGatewayDocker)) {
      throw Refusal.of(
          setup.files(),
          program.mode().getFirst(),
          "is not set, and only the unchanged image of %s is known to trade on paper then: %s"
              .formatted(program.name(), ASK));
    }
    return PAPER;
  }

  /** By any name: other images and start scripts have their own. */
  private static boolean saysPaper(Setting setting) {
    String name = setting.name().toUpperCase(Locale.ROOT);
    if (name.contains("PASS") || name.contains("SECRET")) {
      return false;
    }
    return setting.word().equals("paper")
        || setting.word().equals("paper trading")
        || (name.contains("PAPER") && ForeignProgram.YES.contains(setting.word()));
  }
}
