/** Generated clients with bad habits, and the well-behaved client that must be served beside them. */
@NullMarked
package dev.binnacle.faults.neighbour;

import org.jspecify.annotations.NullMarked;
