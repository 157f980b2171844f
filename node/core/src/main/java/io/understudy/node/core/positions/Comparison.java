package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;

/**
 * One comparison in full.
 *
 * @param report what is published
 * @param discrepancies every difference beyond its tolerance, ordered by account and instrument
 * @param accepted those that an operator accepts, which the others leave out
 */
@Immutable
public record Comparison(
    ReconciliationReport report,
    ImmutableList<Discrepancy> discrepancies,
    ImmutableList<Discrepancy> accepted) {}
