package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Accounts;
import io.understudy.node.supervisor.model.Accounts.User;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The users of this host, and which of them can become root. */
public final class LocalUsers {
  private final ProgramRunner runner;
  private final Accounts accounts;
  private final Map<String, Boolean> sudoers = new HashMap<>();

  public LocalUsers(ProgramRunner runner) throws HostException {
    this.runner = runner;
    accounts = Accounts.parse(list("passwd"), list("group"));
  }

  private List<String> list(String database) throws HostException {
    return runner
        .run(Command.of("getent", database))
        .text()
        .orElseThrow(() -> new HostException("`getent " + database + "` fails"))
        .lines()
        .toList();
  }

  public Accounts accounts() {
    return accounts;
  }

  /** Who has logged in for this run. */
  private static String login() {
    return System.getenv().getOrDefault("SUDO_USER", "root");
  }

  /** No mode keeps a secret from such a user. */
  public boolean canBecomeRoot(User user) {
    return user.name().equals(login())
        || accounts.group("docker").filter(group -> accounts.isMember(user, group.id())).isPresent()
        || sudoers.computeIfAbsent(
            user.name(),
            name -> runner.run(Command.of("sudo", "-n", "-l", "-U", name, "bash")).succeeded());
  }
}
