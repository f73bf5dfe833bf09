/**
 * Recorded histories: the calls of clients, their times and their results. The readers of all formats create the same
 * compact {@link dev.binnacle.history.History}.
 *
 * <p>Internal: {@code JepsenStore}, {@code JsonReader}, {@code SkippedInput} and {@code Steps}. The other public types
 * are promised.
 */
@NullMarked
package dev.binnacle.history;

import org.jspecify.annotations.NullMarked;
