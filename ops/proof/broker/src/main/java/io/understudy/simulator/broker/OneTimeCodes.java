package io.understudy.simulator.broker;

import java.time.Instant;

/** What an authenticator shows, for the stand-in of a tool that types the codes. */
public final class OneTimeCodes {
  private OneTimeCodes() {}

  public static String at(String base32, Instant time) {
    return SecondFactor.code(SecondFactor.base32(base32), SecondFactor.stepAt(time));
  }
}
