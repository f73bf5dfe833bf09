/** A data dir in the file system of the machine. */
@NullMarked
package dev.binnacle.datadir.disk;

import org.jspecify.annotations.NullMarked;
