package io.understudy.node.driver.endpoint;

import io.understudy.settings.gateway.Driver;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A test that runs once for each REST {@link Driver}, which is its parameter. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@EnumSource(
    value = Driver.class,
    names = {"CLIENT_PORTAL", "WEB_API"})
public @interface BothDrivers {}
