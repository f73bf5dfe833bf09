/** Fills a data dir from a snapshot or a backup, for the command {@code restore} and for a founding. */
@NullMarked
package dev.binnacle.datadir.restore;

import org.jspecify.annotations.NullMarked;
