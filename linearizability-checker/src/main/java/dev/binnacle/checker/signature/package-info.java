/**
 * The calls and results that each built-in model and workload takes, and whether a history fits them.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.signature;

import org.jspecify.annotations.NullMarked;
