package io.understudy.bundle.doctor.check;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.regex.Pattern;

/**
 * Whether the rules are loaded, by nftables or by ufw, and refuse everything else; and whether a
 * firewall of the host's own is in the cluster's way.
 */
final class FirewallCheck implements Check {
  static final ImmutableList<String> COMMAND =
      ImmutableList.of("nft", "list", "table", "inet", "understudy");
  static final ImmutableList<String> UFW = ImmutableList.of("ufw", "status", "verbose");
  static final ImmutableList<String> OWN =
      ImmutableList.of("bash", HostManifest.OWN_FIREWALL, "check", "/etc/understudy/firewall.nft");
  private static final Pattern INPUT_DROPS =
      Pattern.compile("hook input [^;]*;\\s*policy drop;", Pattern.CASE_INSENSITIVE);
  private static final Pattern LEFT_TO_OWN =
      Pattern.compile("set own_firewall \\{[^}]*elements|accept comment \"own-ports\"");
  private static final Pattern BRIDGE = Pattern.compile("the containers of \"(\\S+)\"");
  private static final String LOAD =
      "sudo systemctl reload understudy-firewall || sudo systemctl start understudy-firewall";
  private static final String UFW_RULES = "sudo /etc/understudy/firewall-ufw.sh";
  private static final String OURS = "# understudy";

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return switch (machine.output(COMMAND)) {
      case Answer.Known<String>(String rules) ->
          ImmutableList.<Finding>builder()
              .add(judge(rules))
              .addAll(rules.contains("own_firewall") ? own(machine) : ImmutableList.of())
              .build();
      case Answer.Unknown<String> unknown ->
          ImmutableList.of(withoutTable(unknown, manifest, machine));
    };
  }

  /**
   * The script prints a line for each obstacle: a sentence, a tab, and the rule that is missing.
   */
  private static ImmutableList<Finding> own(Machine machine) {
    return switch (machine.output(OWN)) {
      case Answer.Known<String>(String lines) ->
          lines
              .lines()
              .filter(line -> !isTried(line, machine))
              .map(line -> Splitter.on('\t').limit(2).splitToList(line))
              .map(parts ->
                  new Finding(
                      Symptom.OWN_FIREWALL_BLOCKS,
                      "firewall",
                      parts.getFirst(),
                      "add this rule to your own firewall, above its final refusal: "
                          + parts.getLast()))
              .collect(ImmutableList.toImmutableList());
      case Answer.Unknown<String> unknown ->
          ImmutableList.of(
              Unanswered.command("firewall", unknown, "nftables", String.join(" ", OWN)));
    };
  }

  /** The rules' text counts for a bridge only where no container can try it, as on a standby. */
  private static boolean isTried(String obstacle, Machine machine) {
    return BRIDGE
        .matcher(obstacle)
        .results()
        .anyMatch(rule -> !RelayReachCheck.containers(rule.group(1), machine).isEmpty());
  }

  private static Finding judge(String rules) {
    return INPUT_DROPS.matcher(rules).find()
        ? Finding.healthy(
            "firewall",
            LEFT_TO_OWN.matcher(rules).find()
                ? "The table inet understudy guards the cluster's ports, and leaves the others to"
                    + " the host's own firewall, if it has one."
                : "The table inet understudy is loaded and drops by default.")
        : new Finding(
            Symptom.FIREWALL_OPEN,
            "firewall",
            "The table inet understudy is loaded and does not drop incoming packets by default.",
            LOAD);
  }

  private static Finding withoutTable(
      Answer.Unknown<String> unknown, HostManifest manifest, Machine machine) {
    if (machine.text(FirewallMode.FILE).equals(Answer.known("none\n"))) {
      return Finding.healthy(
          "firewall", "The cluster file leaves this host to a firewall of its own.");
    }
    if (machine.output(UFW) instanceof Answer.Known<String>(String status)
        && status.contains("Status: active")) {
      return judgeUfw(status, manifest);
    }
    if (unknown.cause() == Answer.Cause.FAILED && unknown.sentence().contains("No such file")) {
      return new Finding(
          Symptom.FIREWALL_MISSING,
          "firewall",
          "The table inet understudy is not loaded: ports that programs bind to all addresses are"
              + " open.",
          LOAD);
    }
    return Unanswered.command("firewall", unknown, "nftables", "nft list table inet understudy");
  }

  private static Finding judgeUfw(String status, HostManifest manifest) {
    if (!status.contains("deny (incoming)") && !status.contains("reject (incoming)")) {
      return new Finding(
          Symptom.FIREWALL_OPEN,
          "firewall",
          "ufw is active but does not deny incoming connections by default.",
          UFW_RULES);
    }
    return hasRules(status, manifest)
        ? Finding.healthy(
            "firewall", "ufw is active with the bundle's rules and denies by default.")
        : new Finding(
            Symptom.FIREWALL_MISSING,
            "firewall",
            "ufw is active but lacks the bundle's rules, which have the comment understudy: it may"
                + " block other hosts of the cluster.",
            UFW_RULES);
  }

  /** Whether the bundle's rules are there, including those for WireGuard. */
  private static boolean hasRules(String status, HostManifest manifest) {
    ImmutableList<String> ours =
        status
            .lines()
            .filter(line -> line.stripTrailing().endsWith(OURS))
            .collect(ImmutableList.toImmutableList());
    // A single machine may need no rule.
    return (!ours.isEmpty()
            || manifest.tunnels().stream().allMatch(tunnel -> tunnel.peers().isEmpty()))
        && manifest.tunnels().stream()
            .filter(tunnel -> tunnel.listenPort() != 0)
            .allMatch(tunnel ->
                status.lines().anyMatch(rule -> rule.startsWith(tunnel.listenPort() + "/udp ")));
  }
}
