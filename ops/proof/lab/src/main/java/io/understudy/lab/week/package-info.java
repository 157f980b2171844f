/**
 * A week without an operator: a trading engine on a cluster to which one thing after another
 * happens.
 */
@NullMarked
package io.understudy.lab.week;

import org.jspecify.annotations.NullMarked;
