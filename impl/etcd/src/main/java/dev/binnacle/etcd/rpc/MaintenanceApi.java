package dev.binnacle.etcd.rpc;

import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.request.MemberStatus;
import java.io.InputStream;

/** The database of the member as a whole. The rules of {@link MemberApi} apply. */
public interface MaintenanceApi {
    /** The current state, without waiting. */
    MemberStatus status();

    /** Compacts the database file. */
    void defragment(ResponseCallback<Boolean> callback);

    /**
     * Copies the whole database in its current state into a file of etcd's format. The receiver closes {@link
     * DatabaseCopy#bytes}.
     */
    void copyDatabase(ResponseCallback<DatabaseCopy> callback);

    /** @param version of the bucket layout, such as {@code 3.7.0} */
    record DatabaseCopy(InputStream bytes, long sizeBytes, String version) {}

    /** CRC-32C of all tables, for etcd's Maintenance.Hash. */
    void hash(ResponseCallback<Integer> callback);
}
