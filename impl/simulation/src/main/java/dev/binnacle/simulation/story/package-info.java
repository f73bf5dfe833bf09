/** The short stories of an operator: what each says, the list of all, and the exceptions of the manual. */
@NullMarked
package dev.binnacle.simulation.story;

import org.jspecify.annotations.NullMarked;
