/** The files of the log on the file system of the machine. */
@NullMarked
package dev.binnacle.wal.disk;

import org.jspecify.annotations.NullMarked;
