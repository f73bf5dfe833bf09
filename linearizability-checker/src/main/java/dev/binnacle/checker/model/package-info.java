/**
 * Sequential specifications: what a correct object does if only one client uses it. Users can add their own.
 *
 * <p>Internal: {@code DrainedQueue}, {@code MicroOperation} and {@code Values}. The other public types are promised.
 */
@NullMarked
package dev.binnacle.checker.model;

import org.jspecify.annotations.NullMarked;
