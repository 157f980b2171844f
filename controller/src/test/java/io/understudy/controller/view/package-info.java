@NullMarked
package io.understudy.controller.view;

import org.jspecify.annotations.NullMarked;
