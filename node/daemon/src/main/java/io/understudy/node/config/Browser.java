package io.understudy.node.config;

import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.gateway.Engine;
import io.understudy.settings.gateway.KeepReady;
import java.nio.file.Path;

/**
 * The browser for the login page. {@code binary} and {@code driver} are Chromium's.
 *
 * @param keepReady whether a standby keeps a Chromium with the login page open
 */
@Immutable
@SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
public record Browser(Engine engine, Path binary, Path driver, KeepReady keepReady) {}
