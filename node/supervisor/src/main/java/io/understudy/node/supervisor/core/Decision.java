package io.understudy.node.supervisor.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of one pass.
 *
 * @param wakeAt when time alone may change something
 * @param hangLimit for how long from now on the supervisor may hang before it must be replaced
 */
public record Decision(
    RunState state, List<Effect> effects, Optional<Duration> wakeAt, Duration hangLimit) {}
