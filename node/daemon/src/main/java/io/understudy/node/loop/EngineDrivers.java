package io.understudy.node.loop;

import io.understudy.node.spi.EngineDriver;
import io.understudy.node.spi.EngineState;
import java.util.Optional;

/**
 * The edges of a cell's engine.
 *
 * @param state empty if no folders are declared
 */
public record EngineDrivers(EngineDriver engine, Optional<EngineState> state) {}
