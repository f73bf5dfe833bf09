/**
 * Runs the search for a linearization on all parts of a history, each by the cheapest method that decides it.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.parallel;

import org.jspecify.annotations.NullMarked;
