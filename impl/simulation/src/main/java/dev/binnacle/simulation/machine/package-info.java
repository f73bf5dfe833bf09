/** The simulated surroundings of members: time, threads, disks and the network. */
@NullMarked
package dev.binnacle.simulation.machine;

import org.jspecify.annotations.NullMarked;
