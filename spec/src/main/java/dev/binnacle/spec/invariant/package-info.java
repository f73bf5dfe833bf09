/** The invariants that hold after every event, and what they need to know about a member. */
@NullMarked
package dev.binnacle.spec.invariant;

import org.jspecify.annotations.NullMarked;
