/**
 * {@code setup} and the verbs under {@code cluster}, which work on cluster.yaml, its keys and its
 * bundles.
 */
@NullMarked
package io.understudy.controller.verb.cluster;

import org.jspecify.annotations.NullMarked;
