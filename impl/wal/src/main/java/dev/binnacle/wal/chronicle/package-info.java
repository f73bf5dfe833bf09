/**
 * The write-ahead log with segments in Chronicle Queue.
 * {@link dev.binnacle.wal.chronicle.ChronicleLog} opens it, and {@link dev.binnacle.wal.chronicle.WalDump} prints it.
 */
@NullMarked
package dev.binnacle.wal.chronicle;

import org.jspecify.annotations.NullMarked;
