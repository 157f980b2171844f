package io.understudy.node.core.gateway;

/** The details of a {@link GatewayStatus} by which all nodes recognise a restart. */
public final class RestartDetail {
  public static final String CLOSING = "IB Gateway is closing for its restart";
  public static final String ENDED = "IB Gateway has ended for its restart";

  /** The user's own gateway may also hang. */
  public static final String SILENT = "The gateway's API is silent, as during its daily restart";

  /** The user's own gateway is silent or has ended, and nothing has failed. */
  public static final String BY_OWNER = "A command of its owner's has ended the gateway";

  private RestartDetail() {}
}
