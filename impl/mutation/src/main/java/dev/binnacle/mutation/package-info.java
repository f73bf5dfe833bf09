/** Generates mutants with PIT's engine, and measures how many the simulation and the unit tests detect. */
@NullMarked
package dev.binnacle.mutation;

import org.jspecify.annotations.NullMarked;
