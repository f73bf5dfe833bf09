/** Simulated clients. They send etcd's messages, and check what etcd guarantees about the responses. */
@NullMarked
package dev.binnacle.simulation.client;

import org.jspecify.annotations.NullMarked;
