/** Runs the checks of {@code .ci/checks}. {@link dev.binnacle.ci.Main} is the place to begin. */
@NullMarked
package dev.binnacle.ci;

import org.jspecify.annotations.NullMarked;
