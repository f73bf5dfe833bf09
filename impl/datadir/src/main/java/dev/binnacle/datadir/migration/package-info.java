/**
 * Takes over the data dir of etcd. {@link dev.binnacle.datadir.migration.EtcdMigration} is the entry point.
 *
 * <p><b>No acknowledged write is lost, and the members agree.</b> Both are properties of Raft, and they hold after the
 * migration because it preserves all of Raft's persistent state (figure 2 of the paper):
 *
 * <ul>
 *   <li>Term and vote are copied, so no member votes twice in a term.
 *   <li>Every entry of etcd's log becomes one entry with the same index and the same term. An entry without an effect
 *       here, such as a login, becomes an empty one. So a log is as up-to-date as it was, and two logs that matched
 *       still match.
 *   <li>An entry is translated by a function of the log up to it, so two members translate the same entry alike.
 *   <li>Configurations are those of etcd at each index, and take effect when their entry is applied, as in etcd.
 * </ul>
 *
 * An acknowledged write is in the logs of a majority. After all members have been replaced, the elected leader is the
 * same as one that etcd could have elected: it has every acknowledged write, also those above the commit index that a
 * member had stored. The leader commits them with the first entry of its own term.
 *
 * <p>The state machine starts with the database of etcd, at the index that the database has. The new log has
 * the newest entries, up to a fixed size, and all that may be uncommitted. The move applies the entries in between.
 * Up to etcd 3.4, the database can be ahead of its index by requests that do not write keys, such as grants of leases;
 * etcd repeats them at its start, and so does Binnacle.
 *
 * <p>The membership comes from the newest snapshot file and the log after it, not from the database: the database of an
 * old version can lack members or have outdated ones.
 */
@NullMarked
package dev.binnacle.datadir.migration;

import org.jspecify.annotations.NullMarked;
