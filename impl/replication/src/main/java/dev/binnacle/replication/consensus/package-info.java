/**
 * How other threads use consensus: they put proposals and reads into the inbox of the consensus agent, and read the
 * state that it publishes.
 */
@NullMarked
package dev.binnacle.replication.consensus;

import org.jspecify.annotations.NullMarked;
