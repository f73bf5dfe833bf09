/**
 * Sequential consistency of registers (Lamport 1979): one order of all operations, on all keys, that keeps the order
 * of each client but need not respect real time.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.sequential;

import org.jspecify.annotations.NullMarked;
