package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;

/**
 * The reading of a holding that has stopped orders. A later fill moves both sides alike, so it
 * cannot end the difference, even if the sums then agree or look like a lag.
 *
 * @param unconfirmed IBKR's list of fills has failed at this reading, and ever since
 */
@Immutable
public record Stop(Discrepancy found, Moments moments, boolean unconfirmed) {}
