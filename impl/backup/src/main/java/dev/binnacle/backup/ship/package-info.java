/**
 * Writes a backup: chooses the timeline, ships changes, bases and hashes, and deletes what is too old. It starts no
 * thread and reads no clock of its own, so it also runs in the simulation.
 */
@NullMarked
package dev.binnacle.backup.ship;

import org.jspecify.annotations.NullMarked;
