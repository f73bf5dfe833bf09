/**
 * What a message broker promises, and the judges of its histories: those of the harness, of Jepsen's tests of queues,
 * and of Maelstrom's {@code kafka}. They count lost, duplicated, reordered and invented messages, without a search.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.broker;

import org.jspecify.annotations.NullMarked;
