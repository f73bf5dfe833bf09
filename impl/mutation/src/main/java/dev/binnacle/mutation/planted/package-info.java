/** The catalogue of bugs that we plant in Java sources on purpose, and its runner. */
@NullMarked
package dev.binnacle.mutation.planted;

import org.jspecify.annotations.NullMarked;
