package io.understudy.bundle.foreign;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a cluster takes over from another program.
 *
 * @param program its name
 * @param files those that were read, also those that the named ones bring
 * @param secrets by file name, as {@code install.sh --secrets} takes them; never shown
 * @param missing secrets that no file had, or not with certainty
 * @param checks what an operator should review, although it was taken over, by its name
 * @param remarks why a setting was not taken over, by its name; never its value
 * @param changes what will be different, and what the owner of a compose project does about it
 */
public record Import(
    String program,
    ImmutableList<Path> files,
    ImmutableList<GatewayDraft> gateways,
    ImmutableMap<String, String> secrets,
    ImmutableList<String> missing,
    ImmutableSortedMap<String, String> checks,
    ImmutableSortedMap<String, String> remarks,
    ImmutableList<String> changes,
    Optional<PlaceProposal> state) {
  /** Ends the name of a setting whose value is the path of a file. */
  static final String FILE = "_FILE";

  /** The name of the check that lists what the node cannot set in the gateway's tool. */
  public static final String SAFETY_SETTINGS = "safety settings";

  /** Begins a check that can cost orders or data. */
  public static final String IMPORTANT = "IMPORTANT";

  /**
   * Reads what the other program receives from these files.
   *
   * @param mode settles a mode that the files leave open
   * @param shell the variables of this process; they raise doubts, and supply no setting
   * @throws ConfigException when a file cannot be read or followed, files disagree, or the user
   *     name or the mode is missing
   */
  public static Import of(List<Path> files, Optional<Mode> mode, Map<String, String> shell)
      throws ConfigException {
    return of(files, new Choices(mode, Optional.empty(), false), shell);
  }

  /**
   * What the operator has decided.
   *
   * @param keep the gateway stays as it is, with the driver external
   */
  public record Choices(Optional<Mode> mode, Optional<SecondFactor> secondFactor, boolean keep) {}

  /** The same with more choices. It also fails if the gateway is to be kept, and cannot be. */
  public static Import of(List<Path> files, Choices choices, Map<String, String> shell)
      throws ConfigException {
    return of(files, choices, shell, HostTools.local(shell));
  }

  static Import of(List<Path> files, Choices choices, Map<String, String> shell, HostTools tools)
      throws ConfigException {
    SettingsReader reader = SettingsReader.of(files, shell);
    Import taken =
        choices.keep()
            ? new KeptGateway(reader.project(files, tools)).declared(reader, choices)
            : replacing(reader.read(), choices);
    return new Import(
        taken.program,
        taken.files,
        taken.gateways,
        taken.secrets,
        taken.missing,
        ImmutableSortedMap.<String, String>naturalOrder()
            .putAll(taken.checks)
            .putAll(reader.checks())
            .buildOrThrow(),
        taken.remarks,
        taken.changes,
        taken.state);
  }

  /**
   * Whether the files are those of a tool for the Client Portal, which cannot be kept. Their import
   * may still fail.
   */
  public static boolean isOfClientPortal(List<Path> files, Map<String, String> shell) {
    try {
      SettingsReader reader = SettingsReader.of(files, shell);
      Settings settings;
      try {
        settings = reader.read().settings();
      } catch (ConfigException _) {
        // This way also follows profiles, and asks Compose.
        settings = reader.project(files, HostTools.local(shell)).gatewayService().settings();
      }
      return ForeignProgram.of(settings).filter(each -> !each.driver().speaksTws()).isPresent();
    } catch (ConfigException _) {
      return false;
    }
  }

  private static Import replacing(Setup setup, Choices choices) throws ConfigException {
    ForeignProgram program =
        ForeignProgram.of(setup.settings())
            .orElseThrow(() ->
                Refusal.of(
                    setup.files(),
                    "",
                    "no IBKR user name was found (expected one of: %s)"
                        .formatted(
                            String.join(
                                ", ",
                                ForeignProgram.ALL.stream()
                                    .map(each -> each.user().getFirst())
                                    .toList()))));
    Setting user = program.userIn(setup.settings()).orElseThrow();
    if (user.needsShell()) {
      throw user.refused(
          "depends on a variable of the shell, which import does not follow: set it in .env, and"
              + " not in the shell");
    }
    Import taken = new Translation(setup, program, choices.secondFactor()).result(choices.mode());
    if (taken.userOf("live").isPresent() && taken.userOf("live").equals(taken.userOf("paper"))) {
      throw user.refused(
          "is the same user as that of paper, and each gateway needs a user name of its own: give paper the user name of your paper account, or set the mode to live");
    }
    return setup.services().filter(each -> !each.gateways().isEmpty()).isEmpty()
        ? taken
        : new ReplacedGateway(setup.services().get(), new PortChoice(setup, program), taken)
            .declared();
  }

  /** As the installation compares it. */
  private Optional<String> userOf(String gateway) {
    return Optional.ofNullable(secrets.get(gateway + "-username"))
        .map(name -> Ascii.toLowerCase(name).replaceAll("\\s", ""));
  }

  @Override
  public String toString() {
    return "Import[" + program + ", " + secrets.keySet() + "]";
  }
}
