package dev.binnacle.spec.invariant;

/**
 * The state of a state machine that {@link InvariantChecker} compares.
 *
 * @param index of the last applied entry
 * @param state what all members that have applied the same entries must agree on, apart from the keys
 * @param hash of all keys. Hashes are comparable if their compact revisions are equal (etcd's HashKV)
 */
public record StateSummary(long index, String state, long compactRevision, int hash) {}
