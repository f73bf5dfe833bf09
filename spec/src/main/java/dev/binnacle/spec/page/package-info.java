/** The page of a run, for scripts, seeds, explorations and traces. It is drawn from the lines of the trace. */
@NullMarked
package dev.binnacle.spec.page;

import org.jspecify.annotations.NullMarked;
