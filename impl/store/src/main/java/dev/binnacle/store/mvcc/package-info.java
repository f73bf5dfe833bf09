/**
 * The key space with multi-version concurrency control: revisions, transactions, compaction and leases.
 */
@NullMarked
package dev.binnacle.store.mvcc;

import org.jspecify.annotations.NullMarked;
