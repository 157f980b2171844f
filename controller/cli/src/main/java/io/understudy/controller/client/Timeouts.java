package io.understudy.controller.client;

import java.time.Duration;

/**
 * The time limits of one operation.
 *
 * @param answer until the first answer of the leader, with all attempts to find it
 * @param end until the operation has ended
 * @param untilEnd whether to wait for the end at all
 */
public record Timeouts(Duration answer, Duration end, boolean untilEnd) {}
