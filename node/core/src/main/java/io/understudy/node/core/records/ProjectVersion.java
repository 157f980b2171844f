package io.understudy.node.core.records;

import com.google.errorprone.annotations.Immutable;

/**
 * The version of the owner's project that a node holds.
 *
 * @param serial grows with each recorded version, also with one that goes back
 * @param edited the node's files differ from this version
 */
@Immutable
public record ProjectVersion(String name, long serial, boolean edited) {}
