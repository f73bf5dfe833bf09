/**
 * Checks of Jepsen's workloads that look for one kind of error instead of searching for an order: bank, long-fork,
 * set-full, eventual-counter, monotonic and causal.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.workload;

import org.jspecify.annotations.NullMarked;
