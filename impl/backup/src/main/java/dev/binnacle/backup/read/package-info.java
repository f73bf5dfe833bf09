/** Reads a backup: what it can restore, the state at a point, and its verification. */
@NullMarked
package dev.binnacle.backup.read;

import org.jspecify.annotations.NullMarked;
