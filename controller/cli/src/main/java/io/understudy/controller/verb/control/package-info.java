/**
 * The verbs that decide whether and where a gateway and its engine run: login, logout, failover,
 * pause, halt and their opposites.
 */
@NullMarked
package io.understudy.controller.verb.control;

import org.jspecify.annotations.NullMarked;
