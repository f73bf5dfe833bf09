/** Internal: the members of a cluster, with their processes, containers and disks. */
@NullMarked
package dev.binnacle.harness.cluster;

import org.jspecify.annotations.NullMarked;
