/**
 * What the verbs share: the root command, common options, and the questions that are asked before a
 * change. The verbs themselves are in the packages below this one, by subject.
 */
@NullMarked
package io.understudy.controller.verb;

import org.jspecify.annotations.NullMarked;
