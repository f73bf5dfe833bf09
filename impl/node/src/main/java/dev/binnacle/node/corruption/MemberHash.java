package dev.binnacle.node.corruption;

import dev.binnacle.store.mvcc.View;
import java.nio.ByteBuffer;

/**
 * The hash of a member's records through a revision.
 *
 * @param hash etcd's HashKV
 * @param compactRevision of the member when it computed the hash; hashes with different ones cannot be compared
 * @param hashRevision through which the records are hashed
 * @param currentRevision of the member
 */
record MemberHash(int hash, long compactRevision, long hashRevision, long currentRevision) {
    private static final int BYTES = Integer.BYTES + 3 * Long.BYTES;

    /** Takes as long as reading all records. Throws if the revision is compacted or in the future. */
    static MemberHash of(View view, long revision) {
        View.HashKv hash = view.hashKv(revision);
        if (hash.error() != null) {
            throw new IllegalArgumentException(hash.error().name());
        }
        return of(hash, view.revision());
    }

    static MemberHash of(View.HashKv hash, long currentRevision) {
        return new MemberHash(hash.hash(), hash.compactRevision(), hash.hashRevision(), currentRevision);
    }

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putInt(hash)
                .putLong(compactRevision)
                .putLong(hashRevision)
                .putLong(currentRevision)
                .array();
    }

    static MemberHash decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int hash = buffer.getInt();
        long compactRevision = buffer.getLong();
        long hashRevision = buffer.getLong();
        return new MemberHash(hash, compactRevision, hashRevision, buffer.getLong());
    }

    /** Whether both members hashed the same records with another result. */
    boolean contradicts(MemberHash other) {
        return compactRevision == other.compactRevision && hash != other.hash;
    }
}
