package io.understudy.node.loop;

import io.understudy.node.spi.EngineDriver;
import io.understudy.node.spi.EngineState;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The edges of a cell's engine.
 *
 * @param state empty until folders are declared
 */
public record EngineDrivers(EngineDriver engine, Supplier<Optional<EngineState>> state) {}
