package io.understudy.node.copier;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Sends this node's copy once, to the node that it came from. */
final class Lending implements Manifest.Progress {
  private final Link link;
  private final CountDownLatch ended = new CountDownLatch(1);

  Lending(Link link) {
    this.link = link;
  }

  void run(Settings settings, Copy copy, List<String> roots) throws IOException {
    try {
      if (copy.note().equals(Note.EMPTY)) {
        throw new IOException("it has no copy of the state");
      }
      Tree tree = copy.complete();
      link.admit();
      Manifest manifest = new Manifest(roots, settings.bytesMax());
      manifest.readFrom(link.in);
      manifest.compare(tree, new Changes.Encoder(link.out, settings.owners()), this);
      List<String> folders = roots.stream().filter(copy.note().every("folder")::contains).toList();
      link.commit(manifest.describe(copy.note()).with("folder", folders));
    } finally {
      ended.countDown();
    }
  }

  @Override
  public boolean mayGoOn() throws IOException {
    link.pingIfDue();
    return true;
  }

  /** Afterwards it no longer touches the copy. */
  void stop() throws InterruptedException {
    link.close();
    ended.await();
  }
}
