package io.understudy.node.core.account;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;

/**
 * One reading of the account.
 *
 * @param ordersKnown whether the reading includes orders; the first request of a brokerage session
 *     only makes IBKR load them
 */
@Immutable
public record AccountReading(
    ImmutableList<AccountFigures> accounts, OrderCounts orders, boolean ordersKnown) {}
