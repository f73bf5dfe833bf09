/** Internal: the nemesis, which injects and heals the faults of a schedule. */
@NullMarked
package dev.binnacle.harness.nemesis;

import org.jspecify.annotations.NullMarked;
