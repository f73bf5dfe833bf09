/** The agent that owns the write-ahead log. */
@NullMarked
package dev.binnacle.replication.log;

import org.jspecify.annotations.NullMarked;
