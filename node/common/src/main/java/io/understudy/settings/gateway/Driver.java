package io.understudy.settings.gateway;

/** Which program logs in. */
public enum Driver {
  CLIENT_PORTAL,
  IB_GATEWAY,
  WEB_API,
  EXTERNAL;

  /** Whether trading programs use the TWS API, and not REST. */
  public boolean speaksTws() {
    return this == IB_GATEWAY || this == EXTERNAL;
  }
}
