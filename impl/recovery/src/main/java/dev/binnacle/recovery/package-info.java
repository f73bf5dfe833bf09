/** The commands {@code backup}, {@code restore} and {@code export}. */
@NullMarked
package dev.binnacle.recovery;

import org.jspecify.annotations.NullMarked;
