/**
 * From the bytes of a file to values: compression, encodings, EDN, and Jepsen's binary files. Independent of what the
 * values mean; callers pass the object that stands for {@code nil}.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.history.input;

import org.jspecify.annotations.NullMarked;
