package dev.binnacle.store.mvcc;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command.LeaseCheckpoint;
import dev.binnacle.store.mvcc.View.LeaseInfo;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of leases: their TTLs and attached keys. The attached keys are not stored; they are collected
 * from the records at each start.
 */
final class ReplicatedLeases {
    /** Its objects here, and its deadline on the leader. */
    static final int LEASE_HEAP_BYTES = 450;

    private final StorageBackend backend;
    private final KeyTree<Lease> leases;

    /** Immutable: a change replaces {@code keys} by a modified copy. */
    private record Lease(long leaseId, long grantedTtlSeconds, long remainingTtlSeconds, KeyTree<KeyMarker> keys)
            implements KeyTree.Counted {
        @Override
        public boolean isCounted() {
            return true;
        }
    }

    /** The value of each key in a {@link KeyTree} that is used as a set. */
    private enum KeyMarker implements KeyTree.Counted {
        PRESENT;

        @Override
        public boolean isCounted() {
            return true;
        }
    }

    private ReplicatedLeases(StorageBackend backend, KeyTree<Lease> leases) {
        this.backend = backend;
        this.leases = leases;
    }

    /** Loads the leases from the backend, without their keys. */
    static ReplicatedLeases load(StorageBackend backend) {
        ReplicatedLeases loaded = new ReplicatedLeases(backend, new KeyTree<>());
        backend.forEach(Table.LEASE, (key, bytes) -> {
            long[] numbers = EtcdRecordCodec.decodeLease(bytes);
            loaded.leases.put(key, new Lease(numbers[0], numbers[1], numbers[2], new KeyTree<>()));
        });
        return loaded;
    }

    /** An independent copy for readers, created in constant time. */
    ReplicatedLeases copy() {
        return new ReplicatedLeases(backend, leases.copy());
    }

    long heapBytes() {
        return (long) LEASE_HEAP_BYTES * leases.countedSize();
    }

    boolean exists(long leaseId) {
        return find(leaseId) != null;
    }

    void grant(long leaseId, long ttlSeconds) {
        store(new Lease(leaseId, ttlSeconds, 0, new KeyTree<>()));
    }

    /** Detaches all keys at once, which is quicker than moving each. */
    void forgetKeys(long leaseId) {
        replaceKeys(Objects.requireNonNull(find(leaseId)), new KeyTree<>());
    }

    /** Removes a lease. The caller deletes its keys. */
    void remove(long leaseId) {
        leases.remove(EtcdRecordCodec.leaseKey(leaseId));
        backend.delete(Table.LEASE, EtcdRecordCodec.leaseKey(leaseId));
    }

    /**
     * Ignores leases that no longer exist: they can be revoked between the proposal of a checkpoint and its
     * application.
     */
    void checkpoint(LeaseCheckpoint checkpoint) {
        for (LeaseCheckpoint.Remaining remaining : checkpoint.leases()) {
            Lease lease = find(remaining.leaseId());
            if (lease != null) {
                store(new Lease(lease.leaseId, lease.grantedTtlSeconds, remaining.remainingTtlSeconds(), lease.keys));
            }
        }
    }

    /** Moves a key from one lease to another. The id 0 means no lease; ids of unknown leases are ignored. */
    void move(byte[] key, long fromLeaseId, long toLeaseId) {
        if (fromLeaseId == toLeaseId) {
            return;
        }
        Lease from = find(fromLeaseId);
        if (from != null && !from.keys.isEmpty()) {
            KeyTree<KeyMarker> remaining = from.keys.copy();
            remaining.remove(key);
            replaceKeys(from, remaining);
        }
        Lease to = find(toLeaseId);
        if (to != null) {
            KeyTree<KeyMarker> extended = to.keys.copy();
            extended.put(key, KeyMarker.PRESENT);
            replaceKeys(to, extended);
        }
    }

    /** Keys attached to a lease, ascending. */
    List<byte[]> keys(long leaseId) {
        Lease lease = find(leaseId);
        return lease == null ? List.of() : keys(lease);
    }

    @Nullable
    LeaseInfo info(long leaseId) {
        Lease lease = find(leaseId);
        return lease == null ? null : info(lease);
    }

    /** The lowest key of the lease that is not below {@code from}, or null. */
    byte @Nullable [] ceilingKey(long leaseId, byte[] from) {
        Lease lease = find(leaseId);
        List<byte[]> found = new ArrayList<>(1);
        if (lease != null) {
            lease.keys.visitFrom(from, (key, marker) -> !found.add(key));
        }
        return found.isEmpty() ? null : found.get(0);
    }

    /** All leases, ascending by id. */
    List<LeaseInfo> infos() {
        List<LeaseInfo> infos = new ArrayList<>(leases.countedSize());
        leases.visitFrom(new byte[0], (key, lease) -> infos.add(info(lease)));
        return infos;
    }

    private static LeaseInfo info(Lease lease) {
        return new LeaseInfo(lease.leaseId, lease.grantedTtlSeconds, lease.remainingTtlSeconds, new LazyKeys(lease));
    }

    /** Most readers of a lease do not want its keys, so they are listed at their first use. */
    private static final class LazyKeys extends AbstractList<byte[]> {
        private final Lease lease;
        private volatile @Nullable List<byte[]> listed;

        LazyKeys(Lease lease) {
            this.lease = lease;
        }

        @Override
        public byte[] get(int index) {
            List<byte[]> keys = listed;
            if (keys == null) {
                keys = keys(lease);
                listed = keys;
            }
            return keys.get(index);
        }

        @Override
        public int size() {
            return lease.keys.countedSize();
        }
    }

    private static List<byte[]> keys(Lease lease) {
        List<byte[]> keys = new ArrayList<>(lease.keys.countedSize());
        lease.keys.visitFrom(KeyRange.all().key(), (key, marker) -> keys.add(key));
        return keys;
    }

    private @Nullable Lease find(long leaseId) {
        return leaseId == 0 ? null : leases.get(EtcdRecordCodec.leaseKey(leaseId));
    }

    private void replaceKeys(Lease lease, KeyTree<KeyMarker> keys) {
        leases.put(
                EtcdRecordCodec.leaseKey(lease.leaseId),
                new Lease(lease.leaseId, lease.grantedTtlSeconds, lease.remainingTtlSeconds, keys));
    }

    private void store(Lease lease) {
        leases.put(EtcdRecordCodec.leaseKey(lease.leaseId), lease);
        backend.put(
                Table.LEASE,
                EtcdRecordCodec.leaseKey(lease.leaseId),
                EtcdRecordCodec.encodeLease(lease.leaseId, lease.grantedTtlSeconds, lease.remainingTtlSeconds));
    }
}
