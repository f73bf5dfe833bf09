/** Tests of the mutation score, on a small class of their own. */
@NullMarked
package dev.binnacle.mutation;

import org.jspecify.annotations.NullMarked;
