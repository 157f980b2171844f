/** The verbs that show and reconcile an account's positions. */
@NullMarked
package io.understudy.controller.verb.account;

import org.jspecify.annotations.NullMarked;
