package io.understudy.node.testing;

/** The only bug that {@link NoHiddenBug} lets a node survive. */
public final class PlantedBug extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public PlantedBug() {
    super("planted by a test");
  }
}
