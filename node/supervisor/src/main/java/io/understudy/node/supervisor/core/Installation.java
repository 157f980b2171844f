package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.model.Declaration;

/**
 * What the bundle's files say now.
 *
 * @param isUnadopted until the first login, what runs is its owner's, and is left alone
 * @param isPlacingState the copier has the state only partly in place
 */
public record Installation(Declaration declared, boolean isUnadopted, boolean isPlacingState) {}
