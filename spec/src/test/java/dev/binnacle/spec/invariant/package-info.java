/** Tests of the invariants themselves. */
@NullMarked
package dev.binnacle.spec.invariant;

import org.jspecify.annotations.NullMarked;
