/** Ties the code that decides who may serve to its model. */
@NullMarked
package dev.binnacle.simulation.serving;

import org.jspecify.annotations.NullMarked;
