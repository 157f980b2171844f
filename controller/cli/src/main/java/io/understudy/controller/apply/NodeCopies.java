package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import io.understudy.controller.apply.Shell.Reply;
import io.understudy.controller.client.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a copy of the cluster's folder on every node, so that each can repair the cluster. {@code
 * folder-copy.sh} has the steps, and names each part of a copy by a line {@code PART CHECKSUM}.
 */
public final class NodeCopies {
  private final String script;
  private final Optional<Path> file;
  private final Map<String, Shell> nodes = new LinkedHashMap<>();

  /** Takes the cluster file, or none if the owner keeps the authority off the nodes. */
  public NodeCopies(Optional<Path> file) throws IOException {
    this.script = Resources.toString(Resources.getResource(getClass(), "folder-copy.sh"), UTF_8);
    this.file = file;
  }

  public void add(String node, Shell shell) {
    nodes.put(node, shell);
  }

  public ImmutableList<String> plan() throws IOException {
    List<String> parts = parts();
    ImmutableList.Builder<String> plan = ImmutableList.builder();
    nodes.forEach((node, shell) -> {
      List<String> there = run(node, shell, "sums_of_copy", _ -> {});
      if (parts.isEmpty() && !there.isEmpty()) {
        plan.add(node + ": remove its copy of the folder, since the authority is not on a node");
      } else if (!there.containsAll(parts)) {
        plan.add(
            node
                + (there.isEmpty()
                    ? ": copy cluster.yaml, the authority with all its keys, the packages and IBKR's download there, for root alone"
                    : ": update its copy of the cluster's folder"));
      }
    });
    return plan.build();
  }

  /** Brings the copies up to date; returns whether that was for several nodes. */
  public boolean keep() throws IOException {
    List<String> parts = parts();
    nodes.forEach((node, shell) -> {
      List<String> due = new ArrayList<>(parts);
      due.removeAll(run(node, shell, parts.isEmpty() ? "remove" : "sums_of_copy", _ -> {}));
      for (String part : due) {
        String[] pack = local("pack", part.substring(0, part.indexOf(' ')));
        var _ = run(node, shell, "put " + part, stream -> Target.pipe(stream, pack));
      }
    });
    return !parts.isEmpty() && nodes.size() > 1;
  }

  /** Unpacks a node's copy into an empty folder there; returns false if it has none. */
  public boolean restore(Shell node, Path folder) {
    String call = "has keys || exit 3; restore " + Shell.quote(folder.toString());
    Reply reply = node.run(script + call, Shell.LONG, _ -> {}, _ -> {});
    if (reply.status() != 0 && reply.status() != 3) {
      throw Failure.usage(
          "This node's copy cannot be unpacked (%s): fix that, or run this command on another node."
              .formatted(reply.lastLine()));
    }
    return reply.status() == 0;
  }

  private List<String> parts() throws IOException {
    if (file.isEmpty()) {
      return List.of();
    }
    Process sums =
        new ProcessBuilder(local("sums_of_folder", ""))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    List<String> parts = new String(sums.getInputStream().readAllBytes(), UTF_8).lines().toList();
    if (sums.onExit().join().exitValue() != 0) {
      throw new IOException("the folder of " + file.get() + " cannot be copied, see above");
    }
    return parts;
  }

  private String[] local(String function, String part) {
    String call = function + " \"$@\"";
    return new String[] {"bash", "-c", script + call, "bash", "" + file.orElseThrow(), part};
  }

  private List<String> run(String node, Shell shell, String call, Shell.Input input) {
    Reply reply = shell.run(script + call, Shell.LONG, input, _ -> {});
    if (reply.status() != 0) {
      throw Target.stopped(node, "its copy of the cluster's folder: " + reply.lastLine());
    }
    return reply.output().lines().filter(line -> line.matches("[a-z]+ [0-9a-f]{64}")).toList();
  }
}
