/** The data dir in the file system of a machine. */
@NullMarked
package dev.binnacle.replication.disk;

import org.jspecify.annotations.NullMarked;
