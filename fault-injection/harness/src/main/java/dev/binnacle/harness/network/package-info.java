/** Internal: the links between members and their impairments: partitions, loss, delay, limited bandwidth. */
@NullMarked
package dev.binnacle.harness.network;

import org.jspecify.annotations.NullMarked;
