package io.understudy.controller.verb.cluster;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.understudy.bundle.authority.Revisions;
import io.understudy.controller.apply.NodeCopies;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Rebuilds the cluster's folder from the copy that {@code apply} keeps on this node. */
@Command(
    name = "recover",
    description = {
      "Rebuild ~/understudy-cluster from the copy that `apply` keeps on this node.",
      "A folder that is foreign or outdated is moved aside. No host is changed."
    })
final class ClusterRecoverVerb implements Callable<Integer> {
  private final Understudy root;

  @Mixin private final HostFileOption hostFile = new HostFileOption();

  ClusterRecoverVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    ClusterFolder folder = ClusterFolder.in(root.environment().home());
    try (HostAccess access = new HostAccess(root)) {
      root.printer().fact(recover(access, folder), Fields.of("folder", folder.path()));
    } catch (IOException e) {
      throw Failure.usage("%s cannot be rebuilt: %s.".formatted(folder.path(), e.getMessage()));
    }
    return ExitCode.DONE.number();
  }

  /** The folder appears completely or not at all. Returns what was done. */
  String recover(HostAccess access, ClusterFolder folder) throws IOException {
    String host = hostFile.manifest().host();
    ClusterFolder draft = new ClusterFolder(Path.of(folder.path() + ".part"));
    remove(draft.path());
    try {
      Files.createDirectory(draft.path(), ClusterFolder.PRIVATE);
      if (!new NodeCopies(Optional.empty()).restore(access.local(host), draft.path())) {
        throw Failure.usage(
            host
                + " has no copy of the cluster's folder. Only nodes have one, after `understudy cluster apply` has run on a node. Try another node, or restore a backup; see runbooks/procedures/lost-host.md.");
      }
      if (Files.exists(folder.file())
          && Revisions.includes(folder.authority(), draft.authority())) {
        return folder.path() + " is up to date. To rebuild it anyway, move it away first.";
      }
      String done = "Rebuilt %s from the copy on %s.".formatted(folder.path(), host);
      if (Files.exists(folder.path(), LinkOption.NOFOLLOW_LINKS)) {
        long now = root.environment().clock().instant().getEpochSecond();
        Path aside = Files.move(folder.path(), Path.of(folder.path() + ".before-" + now));
        done +=
            " The former folder is in %s; remove it, because it may hold keys.".formatted(aside);
      }
      Files.move(draft.path(), folder.path());
      return done;
    } finally {
      remove(draft.path());
    }
  }

  private static void remove(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
