/**
 * The exhaustive search: splits a history into parts, and runs two engines over the configurations of each part.
 * Independent of any particular specification.
 *
 * <p>Internal, except {@code PartVerdict}, {@code Progress}, {@code Reduction}, {@code Reductions}.
 */
@NullMarked
package dev.binnacle.checker.search;

import org.jspecify.annotations.NullMarked;
