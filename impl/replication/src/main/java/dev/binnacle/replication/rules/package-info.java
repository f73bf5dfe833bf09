/** Which data counts, and who may serve, as pure functions. {@code docs/internals/data-rules.md} explains them. */
@NullMarked
package dev.binnacle.replication.rules;

import org.jspecify.annotations.NullMarked;
