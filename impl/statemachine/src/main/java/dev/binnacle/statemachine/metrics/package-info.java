/** Creates the metrics that replication and its application publish together. */
@NullMarked
package dev.binnacle.statemachine.metrics;

import org.jspecify.annotations.NullMarked;
