package io.understudy.node.core.account;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * The broker's summary of one account.
 *
 * @param currency the account's base currency, which all amounts use
 * @param netLiquidation what it would be worth in cash
 * @param grossExposure the market values of all positions, added up as absolute values; empty when
 *     one of them is not known in that currency
 * @param netExposure the signed sum of those values
 */
@Immutable
public record AccountFigures(
    String account,
    String currency,
    BigDecimal netLiquidation,
    Optional<BigDecimal> grossExposure,
    Optional<BigDecimal> netExposure) {}
