/**
 * Checks transactions on lists and registers against consistency models: anomalies after Adya and Elle (Kingsbury and
 * Alvaro 2020), and a search for the order of versions.
 *
 * <p>Internal, except {@code ConsistencyModel}.
 */
@NullMarked
package dev.binnacle.checker.cycles;

import org.jspecify.annotations.NullMarked;
