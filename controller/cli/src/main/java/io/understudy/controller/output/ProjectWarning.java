package io.understudy.controller.output;

import io.understudy.v1.Advice;
import io.understudy.v1.Gateway;
import java.util.Optional;

/** The status's sentence about nodes that have different versions of the owner's project. */
public final class ProjectWarning {
  private ProjectWarning() {}

  public static Optional<String> of(Gateway gateway) {
    return gateway.getVerdict().getAdviceList().stream()
        .filter(advice -> advice.getCode().equals("ProjectDiffers"))
        .map(Advice::getSentence)
        .findFirst();
  }
}
