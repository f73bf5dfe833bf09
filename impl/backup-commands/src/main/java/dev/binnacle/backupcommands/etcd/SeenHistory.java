package dev.binnacle.backupcommands.etcd;

import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The end of the history that was seen of a cluster. A cluster that is restored with its usual flags keeps its id, so
 * only its term, its revision and its records show that it has another history. Thread-safe.
 */
final class SeenHistory {
    private static final int RECORD_COUNT = 16;

    private final EtcdConnection connection;
    private final Deque<Seen> records = new ArrayDeque<>();
    private long revision;
    private long term;
    private volatile boolean isReplaced;

    /** A record, with a hash in place of its value. */
    private record Seen(MvccKeyValue record, int valueHash) {
        boolean isIn(RangeResponse response) {
            if (record.version() == 0 || response.getKvsCount() == 0) {
                return record.version() == 0 && response.getKvsCount() == 0;
            }
            KeyValue found = response.getKvs(0);
            return found.getModRevision() == record.modRevision()
                    && found.getCreateRevision() == record.createRevision()
                    && found.getVersion() == record.version()
                    && Arrays.hashCode(found.getValue().toByteArray()) == valueHash;
        }
    }

    SeenHistory(EtcdConnection connection) {
        this.connection = connection;
    }

    /** @param record the last one of its revision that has its key */
    synchronized void add(MvccKeyValue record) {
        records.removeIf(each -> each.record.modRevision() == record.modRevision());
        MvccKeyValue withoutValue = new MvccKeyValue(
                record.key(), record.createRevision(), record.modRevision(), record.version(), new byte[0], 0);
        records.add(new Seen(withoutValue, Arrays.hashCode(record.value())));
        if (records.size() > RECORD_COUNT) {
            records.remove();
        }
        revision = Math.max(revision, record.modRevision());
    }

    synchronized boolean isEmpty() {
        return records.isEmpty();
    }

    /** Whether the cluster was found to have another history. */
    boolean isReplaced() {
        return isReplaced;
    }

    synchronized void forget() {
        records.clear();
        revision = 0;
        term = 0;
        isReplaced = false;
    }

    /** @throws IOException if the cluster does not answer, or has another history now */
    void requireSame() throws IOException {
        List<Seen> seen;
        long seenRevision;
        long seenTerm;
        synchronized (this) {
            seen = List.copyOf(records);
            seenRevision = revision;
            seenTerm = term;
        }
        var header = connection.header();
        boolean isSame = !isReplaced && header.getRevision() >= seenRevision && header.getRaftTerm() >= seenTerm;
        for (int i = 0; isSame && i < seen.size(); i++) {
            Optional<RangeResponse> response =
                    connection.read(seen.get(i).record.key(), seen.get(i).record.modRevision());
            isSame = response.isEmpty() || seen.get(i).isIn(response.get());
        }
        if (!isSame) {
            isReplaced = true;
            throw new IOException("the cluster has another history than before, as after a restore");
        }
        synchronized (this) {
            revision = Math.max(revision, header.getRevision());
            term = Math.max(term, header.getRaftTerm());
        }
    }
}
