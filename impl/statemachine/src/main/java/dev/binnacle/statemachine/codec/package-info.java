/** The encoding of the fields of a command. */
@NullMarked
package dev.binnacle.statemachine.codec;

import org.jspecify.annotations.NullMarked;
