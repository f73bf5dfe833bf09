/**
 * Stores the key space in RocksDB: buffered writes, group commits, care of the files, and export to etcd's database
 * format.
 */
@NullMarked
package dev.binnacle.backend;

import org.jspecify.annotations.NullMarked;
