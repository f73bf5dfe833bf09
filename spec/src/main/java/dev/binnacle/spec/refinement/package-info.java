/** Proves that the bytecode of the Raft core takes only actions of the model. */
@NullMarked
package dev.binnacle.spec.refinement;

import org.jspecify.annotations.NullMarked;
