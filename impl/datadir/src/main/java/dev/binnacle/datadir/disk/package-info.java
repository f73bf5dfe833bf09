/** The store's database in a data dir, and the data of a stopped member. */
@NullMarked
package dev.binnacle.datadir.disk;

import org.jspecify.annotations.NullMarked;
