/**
 * The thread that runs the Raft core: it batches requests into inputs of the core and passes the outputs to the other
 * agents.
 */
@NullMarked
package dev.binnacle.replication.consensus.agent;

import org.jspecify.annotations.NullMarked;
