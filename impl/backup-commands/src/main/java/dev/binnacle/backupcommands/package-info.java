/** The commands {@code backup}, {@code restore} and {@code export}. */
@NullMarked
package dev.binnacle.backupcommands;

import org.jspecify.annotations.NullMarked;
