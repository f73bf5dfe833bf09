/** What requests cost, measured without a clock. */
@NullMarked
package dev.binnacle.simulation.cost;

import org.jspecify.annotations.NullMarked;
