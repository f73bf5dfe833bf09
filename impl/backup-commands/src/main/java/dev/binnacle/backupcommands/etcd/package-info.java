/** A cluster of etcd as the source of a backup, by its snapshots and a watch of all keys. */
@NullMarked
package dev.binnacle.backupcommands.etcd;

import org.jspecify.annotations.NullMarked;
