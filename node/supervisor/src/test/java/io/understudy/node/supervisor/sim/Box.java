package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A container or a unit, with its one process. */
final class Box {
  static final long NEVER = -1_000_000_000L;

  /** Who has started its process. */
  enum Starter {
    NODE,
    OWNER,
    POLICY
  }

  final String id;
  final String service;
  final boolean isHook;
  final long createdAt;
  String name;
  String health = "";
  boolean hasPolicy;
  boolean isMadeByHand;
  boolean startFailed;
  int exitCode;
  long startedAt = NEVER;
  long finishedAt = NEVER;

  /** 0 without a process. */
  long pid;

  /** The runtime still sets it up, so Docker does not show it as running. */
  boolean isBeingCreated;

  Starter starter = Starter.NODE;

  /** The daemon's start that its process belongs to; 0 for none. */
  long run;

  long spawnedAt;
  boolean hasSignal;
  boolean isLoggedIn;

  /** Docker or systemd is stopping it, or has done so last. */
  long stopRequestedAt = NEVER;

  boolean wasAskedToStartAgain;

  /** systemd keeps the job of a restart until the unit has started. */
  boolean hasRestartJob;

  Box(String id, String service, boolean isHook, long createdAt) {
    this.id = id;
    this.service = service;
    this.isHook = isHook;
    this.createdAt = createdAt;
    name = isHook ? id : service + "-1";
  }

  boolean runs() {
    return pid != 0 && !isBeingCreated;
  }

  Map<String, String> labels() {
    Map<String, String> labels = new HashMap<>();
    labels.put(Container.LABEL + "project", "trading");
    labels.put(Container.LABEL + "service", service);
    labels.put(isHook ? Container.LABEL + "hook" : Container.OVERRIDE_LABEL, Host.COMPOSE);
    return labels;
  }

  Container inspected() {
    return new Container(
        new ContainerProcess(runs() ? pid : 0, id, "TERM", "runc"),
        name,
        runs() ? "running" : startedAt == NEVER ? "created" : "exited",
        health,
        exitCode,
        startFailed,
        hasPolicy ? "always" : "no",
        labels(),
        List.of(),
        !isHook && !isMadeByHand,
        false,
        new Container.Times(World.wall(createdAt), World.wall(startedAt), World.wall(finishedAt)),
        List.of());
  }

  @Override
  public String toString() {
    return service + "/" + id + (isHook ? " (a hook)" : "");
  }
}
