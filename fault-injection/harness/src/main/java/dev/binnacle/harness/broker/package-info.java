/**
 * What a message broker promises. The checker judges its histories.
 */
@NullMarked
package dev.binnacle.harness.broker;

import org.jspecify.annotations.NullMarked;
