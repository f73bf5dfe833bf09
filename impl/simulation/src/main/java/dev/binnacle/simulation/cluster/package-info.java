/** A cluster of simulated machines, and the actions of a scenario on it. */
@NullMarked
package dev.binnacle.simulation.cluster;

import org.jspecify.annotations.NullMarked;
