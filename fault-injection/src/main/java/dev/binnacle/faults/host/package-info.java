/**
 * The machine that runs the members: its tools and capabilities, and reservations that are cleaned up after
 * a crash.
 */
@NullMarked
package dev.binnacle.faults.host;

import org.jspecify.annotations.NullMarked;
