package io.understudy.controller.apply;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.settings.gateway.Driver;
import java.nio.file.Path;

/**
 * The files on this machine that hosts may need.
 *
 * @param bundles the folder with a bundle for each host
 * @param debsNamed whether the user named the packages, and so expects them on all hosts
 * @param programs IBKR's downloads
 * @param replaced the drivers whose download the user has named, and so expects on all nodes
 */
public record Sources(
    Path bundles,
    ImmutableList<Path> debs,
    boolean debsNamed,
    ImmutableList<Path> programs,
    ImmutableSet<Driver> replaced) {}
