/**
 * Methods that decide most parts of most histories without an exhaustive search. Each is sound; what none of them
 * decides is left to {@link dev.binnacle.checker.search}.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.fastpath;

import org.jspecify.annotations.NullMarked;
