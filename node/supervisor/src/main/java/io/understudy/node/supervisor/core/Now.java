package io.understudy.node.supervisor.core;

import java.time.Duration;
import java.time.Instant;

/**
 * The time of one decision.
 *
 * @param monotonic for all deadlines. Every process of the host reads the same
 * @param wall only to compare with Docker's times, and for reports
 */
public record Now(Duration monotonic, Instant wall) {}
