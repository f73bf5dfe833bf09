/**
 * Histories and specifications compiled to integers. {@link dev.binnacle.checker.compiled.CompiledHistory} compiles
 * the shapes of a whole history; {@link dev.binnacle.checker.compiled.CompiledPart} is the input of a search.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.compiled;

import org.jspecify.annotations.NullMarked;
