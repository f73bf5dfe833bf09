/** Asks the peers, reads the signs for {@code ServingRules} from their answers, and puts its decision into words. */
@NullMarked
package dev.binnacle.replication.serving;

import org.jspecify.annotations.NullMarked;
