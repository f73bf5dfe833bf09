/** The store as an application of replication, and what it needs from its process. */
@NullMarked
package dev.binnacle.node;

import org.jspecify.annotations.NullMarked;
