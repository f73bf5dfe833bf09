/** Requests between members beside Raft's messages, and the connections to the other members. */
@NullMarked
package dev.binnacle.replication.peer;

import org.jspecify.annotations.NullMarked;
