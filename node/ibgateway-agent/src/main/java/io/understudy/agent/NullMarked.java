package io.understudy.agent;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Turns NullAway on, which recognises this annotation by its simple name. JSpecify's own one refers
 * to {@code ElementType.MODULE}. For Java 8, javac warns about that, and no option turns the
 * warning off.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.PACKAGE)
@interface NullMarked {}
