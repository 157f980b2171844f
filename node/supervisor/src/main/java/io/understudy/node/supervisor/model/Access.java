package io.understudy.node.supervisor.model;

/** The mode and the numeric owners of a file or folder. Its text is "MODE UID:GID". */
public record Access(int mode, int user, int group) {
  public static final int READ = 4;
  public static final int ENTER = 1;

  public static Access parse(String text) {
    String[] fields = text.split("[ :]", -1);
    return new Access(
        Integer.parseInt(fields[0], 8), Integer.parseInt(fields[1]), Integer.parseInt(fields[2]));
  }

  public int ofGroup() {
    return (mode >> 3) & 7;
  }

  public int ofOthers() {
    return mode & 7;
  }

  /** An owner has all rights, because an owner can change the mode. */
  public int rights(boolean isOwner, boolean isMember) {
    return isOwner ? 7 : isMember ? ofGroup() : ofOthers();
  }

  /** Whether this folder keeps other users from all that is below it. */
  public boolean isGuard() {
    return (ofOthers() & ENTER) == 0;
  }

  public Access withUser(int other) {
    return new Access(mode, other, group);
  }

  public Access withGroup(int other, int rights) {
    return new Access((mode & ~0070) | (rights << 3), user, other);
  }

  public Access withOthers(int rights) {
    return new Access((mode & ~0007) | rights, user, group);
  }

  public Access withoutExecution() {
    return new Access(mode & ~0111, user, group);
  }

  @Override
  public String toString() {
    return Integer.toOctalString(mode) + " " + user + ":" + group;
  }
}
