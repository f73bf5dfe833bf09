/**
 * Explains violations: the shortest failing prefix, its minimal core, and why every order of the core fails.
 *
 * <p>Internal, except {@code Attempt}, {@code Explainer}, {@code Explanation}.
 */
@NullMarked
package dev.binnacle.checker.explain;

import org.jspecify.annotations.NullMarked;
