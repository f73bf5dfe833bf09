/** Internal: the members of a cluster and the network between them. */
@NullMarked
package dev.binnacle.testing.cluster;

import org.jspecify.annotations.NullMarked;
