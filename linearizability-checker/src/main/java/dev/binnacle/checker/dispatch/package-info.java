/**
 * Chooses the method of checking for a history and its options, and refuses options that cannot apply.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.dispatch;

import org.jspecify.annotations.NullMarked;
