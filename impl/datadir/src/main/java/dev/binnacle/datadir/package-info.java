/** The places of the store's files in a data dir. */
@NullMarked
package dev.binnacle.datadir;

import org.jspecify.annotations.NullMarked;
