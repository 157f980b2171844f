package io.understudy.node.supervisor.model;

import java.util.List;
import java.util.Optional;

/** The users and groups of one host. */
public record Accounts(List<User> users, List<Group> groups) {
  /** Below it, Debian and Ubuntu number the accounts of services. */
  private static final int FIRST_PERSON = 1000;

  private static final int NOBODY = 65_534;

  /** A user, with the id of their primary group. */
  public record User(String name, int id, int group, String home) {
    /** Stands for each user who is in no group and owns nothing, also a future one. */
    public static final User ANYONE = new User("", -1, -1, "");

    public boolean isPerson() {
      return id >= FIRST_PERSON && id != NOBODY;
    }
  }

  public record Group(String name, int id, List<String> members) {}

  /** From lines in the form of /etc/passwd and of /etc/group. */
  public static Accounts parse(List<String> passwd, List<String> group) {
    return new Accounts(
        fieldsOf(passwd, "[^:]+:[^:]*:\\d{1,9}:\\d{1,9}:[^:]*:.*").stream()
            .map(f -> new User(f[0], Integer.parseInt(f[2]), Integer.parseInt(f[3]), f[5]))
            .toList(),
        fieldsOf(group, "[^:]+:[^:]*:\\d{1,9}:.*").stream()
            .map(f -> new Group(f[0], Integer.parseInt(f[2]), List.of(f[3].split(",", -1))))
            .toList());
  }

  private static List<String[]> fieldsOf(List<String> lines, String form) {
    return lines.stream()
        .filter(line -> line.matches(form))
        .map(line -> line.split(":", -1))
        .toList();
  }

  /** What {@link #parse} reads, without passwords, comments and home folders. */
  public List<String> passwdLines() {
    return users.stream()
        .map(user -> "%s::%d:%d::".formatted(user.name, user.id, user.group))
        .toList();
  }

  public List<String> groupLines() {
    return groups.stream()
        .map(group -> "%s::%d:%s".formatted(group.name, group.id, String.join(",", group.members)))
        .toList();
  }

  public Optional<User> user(int id) {
    return users.stream().filter(user -> user.id == id).findFirst();
  }

  public Optional<User> user(String name) {
    return users.stream().filter(user -> user.name.equals(name)).findFirst();
  }

  public Optional<Group> group(int id) {
    return groups.stream().filter(group -> group.id == id).findFirst();
  }

  public Optional<Group> group(String name) {
    return groups.stream().filter(group -> group.name.equals(name)).findFirst();
  }

  public boolean isMember(User user, int group) {
    return !user.equals(User.ANYONE)
        && (user.group == group
            || group(group).filter(found -> found.members.contains(user.name)).isPresent());
  }

  public boolean hasPersonIn(int group) {
    return users.stream().anyMatch(user -> user.isPerson() && isMember(user, group));
  }
}
