/**
 * Compares this checker with porcupine on generated histories of known verdict.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.benchmark;

import org.jspecify.annotations.NullMarked;
