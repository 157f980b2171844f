package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;

/**
 * The commands that replace one secret. They run the code of {@code install.sh}, so a secret is
 * checked and stored in one way only. The secret itself is on their standard input.
 */
public final class SecretScript {
  private SecretScript() {}

  /**
   * On the installed host that runs it.
   *
   * @param all the names of the host's secrets
   */
  public static ImmutableList<String> onHost(String name, ImmutableList<String> all) {
    return calling("set_on_host").add(name).addAll(all).build();
  }

  /** In the folder from which containers take their secrets. */
  public static ImmutableList<String> inFolder(Path folder, String name) {
    return calling("set_in_folder").add(folder.toString(), name).build();
  }

  /** Only checks it, on any host. The last line of a refusal says why. */
  public static ImmutableList<String> check(String name) {
    return calling("check_secret").add(name).build();
  }

  private static ImmutableList.Builder<String> calling(String function) {
    String script =
        Resource.text("host.sh") + Resource.text("secrets.sh") + Resource.text("secret-set.sh");
    return ImmutableList.<String>builder()
        .add("bash", "-c", script + function + " \"$@\"\n", "understudy");
  }
}
