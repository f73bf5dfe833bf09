/** What a user tells campaigns and benchmarks about another store with etcd's API. */
@NullMarked
package dev.binnacle.faults.store;

import org.jspecify.annotations.NullMarked;
