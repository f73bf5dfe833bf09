/** Decides when a client may be answered (thesis §6). The caller keeps the queues and callbacks. */
@NullMarked
package dev.binnacle.raft.client;

import org.jspecify.annotations.NullMarked;
