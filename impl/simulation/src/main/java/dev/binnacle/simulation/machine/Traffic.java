package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Counts the entries and the chunks of snapshots that each machine receives, and how much of that is new to it. */
public final class Traffic {
    /** After a new connection or leader, the first message with entries may be sent twice. */
    private static final long REPEATED_ENTRY_BYTES = 1 << 20;

    /** The snapshot of a small store may be repeated once without harm. */
    private static final long REPEATED_CHUNK_BYTES = 64 << 10;

    private static final class Transfer {
        private final Set<List<Long>> pieces = new HashSet<>();
        private final long toleratedBytes;
        private long receivedBytes;
        private long newBytes;
        private long snapshotIndex;

        Transfer(long toleratedBytes) {
            this.toleratedBytes = toleratedBytes;
        }

        boolean exceeds(double factorMax) {
            return receivedBytes > factorMax * newBytes + toleratedBytes;
        }

        /** Returns whether the piece is new. */
        boolean add(long position, long version, long sizeBytes) {
            boolean isNew = pieces.add(List.of(position, version));
            receivedBytes += sizeBytes;
            newBytes += isNew ? sizeBytes : 0;
            return isNew;
        }
    }

    private final Map<String, Transfer> transfers = new TreeMap<>();
    private long movedMs;
    private long messageCount;

    void countMessage() {
        messageCount++;
    }

    /** The messages of Raft and the requests that members have received in a physical run. */
    public long messageCount() {
        return messageCount;
    }

    void onReceived(Machine receiver, Message message) {
        boolean isNew = false;
        if (message instanceof Message.AppendRequest request) {
            for (Entry entry : request.entries()) {
                isNew |= transfer("entries", receiver, REPEATED_ENTRY_BYTES)
                        .add(entry.index(), entry.term(), entry.sizeBytes());
            }
        } else if (message instanceof Message.SnapshotChunk chunk) {
            // A snapshot that replaces an unfinished one repeats its bytes.
            Transfer transfer = transfer("snapshots", receiver, REPEATED_CHUNK_BYTES);
            if (receiver.appliedIndex() >= transfer.snapshotIndex
                    && receiver.appliedIndex() < chunk.meta().index()) {
                transfer.snapshotIndex = chunk.meta().index();
            }
            isNew = transfer.add(chunk.offset(), transfer.snapshotIndex, chunk.payloadBytes());
        }
        movedMs = isNew ? receiver.context().events().nowMs() : movedMs;
    }

    private Transfer transfer(String kind, Machine receiver, long toleratedBytes) {
        return transfers.computeIfAbsent(nameOf(kind, receiver), name -> new Transfer(toleratedBytes));
    }

    private static String nameOf(String kind, Machine receiver) {
        return kind + " for m" + receiver.number();
    }

    /** When some machine last received an entry or a chunk that was new to it. */
    public long movedMs() {
        return movedMs;
    }

    public void forgetSnapshotsFor(Machine receiver) {
        transfers.remove(nameOf("snapshots", receiver));
    }

    /** The size of the largest transfer since the last {@link #restart}. */
    public long largestBytes() {
        return transfers.values().stream()
                .mapToLong(transfer -> transfer.newBytes)
                .max()
                .orElse(0);
    }

    /** Describes a transfer since the last {@link #restart} that has taken more than this multiple of its size. */
    public Optional<String> firstWaste(double factorMax) {
        return transfers.entrySet().stream()
                .filter(each -> each.getValue().exceeds(factorMax))
                .map(each -> each.getValue().receivedBytes + " bytes were sent for " + each.getValue().newBytes
                        + " bytes of " + each.getKey())
                .findFirst();
    }

    public void restart() {
        transfers.clear();
    }
}
