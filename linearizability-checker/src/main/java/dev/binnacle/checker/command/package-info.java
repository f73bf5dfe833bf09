/**
 * The command {@code check}: its arguments, its progress bar and its output.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.command;

import org.jspecify.annotations.NullMarked;
