package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.DockerSocket;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Follows Docker's events, on a lane of its own. */
public final class EventFollower {
  private static final Duration FOLLOW_AGAIN = Duration.ofSeconds(1);

  private final Installations installations;
  private final AtomicLong imageChanges = new AtomicLong();
  private volatile boolean isFollowing;

  public EventFollower(Installations installations) {
    this.installations = installations;
  }

  /** Never returns. */
  public void follow(Consumer<Observation> listener) {
    for (long stream = Observation.StreamChanged.NONE + 1; ; stream++) {
      Optional<DockerSocket> socket =
          installations.current().compose().flatMap(_ -> DockerSocket.find());
      if (socket.isPresent()) {
        follow(socket.get(), stream, listener);
      }
      Clocks.pause(FOLLOW_AGAIN);
    }
  }

  private void follow(DockerSocket socket, long stream, Consumer<Observation> listener) {
    try {
      socket.follow(
          () -> {
            isFollowing = true;
            listener.accept(new Observation.StreamChanged(stream));
          },
          event -> {
            if (event.type().equals("image")) {
              imageChanges.incrementAndGet();
            } else if (event.type().equals("container") && !event.service().isEmpty()) {
              listener.accept(new Observation.EventSeen(event));
            }
          });
    } catch (IOException _) {
      // The next probe reports it.
    }
    if (isFollowing) {
      isFollowing = false;
      imageChanges.incrementAndGet();
      listener.accept(new Observation.StreamChanged(Observation.StreamChanged.NONE));
    }
  }

  boolean isFollowing() {
    return isFollowing;
  }

  /** Grows whenever an image may have changed. */
  long imageChanges() {
    return imageChanges.get();
  }
}
