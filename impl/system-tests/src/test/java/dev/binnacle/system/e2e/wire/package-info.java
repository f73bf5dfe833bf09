/**
 * Compares with etcd what a simple client sees below the messages. {@code WireCases} has the requests, and {@code
 * WireComparison} runs and judges them.
 */
@NullMarked
package dev.binnacle.system.e2e.wire;

import org.jspecify.annotations.NullMarked;
