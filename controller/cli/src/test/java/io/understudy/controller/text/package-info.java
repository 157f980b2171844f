/** Tests of what is printed for people: nothing that came from outside reaches the terminal raw. */
@NullMarked
package io.understudy.controller.text;

import org.jspecify.annotations.NullMarked;
