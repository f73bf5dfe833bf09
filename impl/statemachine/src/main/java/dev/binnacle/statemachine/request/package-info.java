/** Callbacks and failures of requests to a running member. */
@NullMarked
package dev.binnacle.statemachine.request;

import org.jspecify.annotations.NullMarked;
