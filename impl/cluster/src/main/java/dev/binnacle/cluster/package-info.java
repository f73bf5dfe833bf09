/** A local cluster with etcd's API and a plain client of it, for campaigns, benchmarks and tests. */
@NullMarked
package dev.binnacle.cluster;

import org.jspecify.annotations.NullMarked;
