/** Reads the database of earlier releases, a file of LMDB, without that library. */
@NullMarked
package dev.binnacle.backend.lmdb;

import org.jspecify.annotations.NullMarked;
