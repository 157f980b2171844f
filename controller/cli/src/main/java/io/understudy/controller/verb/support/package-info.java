/** The verb {@code support-bundle}, which collects what is needed to diagnose a host. */
@NullMarked
package io.understudy.controller.verb.support;

import org.jspecify.annotations.NullMarked;
