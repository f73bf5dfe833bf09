package dev.binnacle.faults.injection;

import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.client.MemberClient;
import io.grpc.StatusRuntimeException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;

/** Reads a backup as {@code etcdctl snapshot save} does, without storing it. */
final class Backup {
    private static final long TIMEOUT_MS = 30_000;

    private Backup() {}

    /** Empty if the backup is complete: its last chunk is the SHA-256 hash of the others. */
    static Optional<String> failureOf(MemberClient client) {
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            Iterator<SnapshotResponse> chunks =
                    client.maintenance(TIMEOUT_MS).snapshot(SnapshotRequest.getDefaultInstance());
            byte[] last = {};
            while (chunks.hasNext()) {
                hash.update(last);
                last = chunks.next().getBlob().toByteArray();
            }
            return Arrays.equals(last, hash.digest()) ? Optional.empty() : Optional.of("its hash is wrong");
        } catch (StatusRuntimeException e) {
            return Optional.of(ErrorClassifier.describe(e.getStatus()));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }
}
