/** Tests of the agent in a program with real windows. */
@NullMarked
package io.understudy.agent;

import org.jspecify.annotations.NullMarked;
