/**
 * What an application needs whose state fits into memory and into one file. The counter uses it, and so does the map of
 * {@code fault-injection/raft-peers}.
 */
@NullMarked
package dev.binnacle.replication.onefile;

import org.jspecify.annotations.NullMarked;
