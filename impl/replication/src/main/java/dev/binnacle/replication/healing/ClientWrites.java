package dev.binnacle.replication.healing;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.replication.lineage.LineageFile;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.lineage.OwnLineage;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What clients have written to a member, which it would lose if it took the data of another cluster. */
public final class ClientWrites {
    private ClientWrites() {}

    /** Whether there are any. Follows a member from its start on, and is thread-safe. */
    public static BooleanSupplier of(MemberStorage<?> storage, StateMachine<?> machine) {
        // Peers connect before the log has been applied.
        boolean existedAtStart =
                machine.hasClientWrites() || lastIndexIn(storage.recovered().entries(), machine) > 0;
        return () -> existedAtStart || machine.hasClientWrites();
    }

    /** For files with which no member runs. Any compacted entry may have been a write. */
    public static LogPosition positionOf(MemberStorage<?> storage, StateMachine<?> machine, SmallFile lineageFile) {
        RecoveredLog log = storage.recovered();
        long commitIndex = Math.max(
                log.hardState().commitIndex(), storage.backend().applied().index());
        var own = new OwnLineage(new LineageFile(lineageFile, storage.dataDir().id()), log, commitIndex, new byte[0]);
        long compactedIndex = machine.hasClientWrites() ? log.snapshot().index() : 0;
        long lastWriteIndex = Math.max(lastIndexIn(log.entries(), machine), compactedIndex);
        List<Long> voters =
                MembershipCodec.membershipOf(storage.tableAfterLog().members()).voters();
        int voterCount = voters.contains(storage.serverId()) ? voters.size() : 0;
        boolean wasLeader = log.hardState().votedFor() == storage.serverId()
                && storage.term() == own.current().newest().term();
        long clusterId = storage.identity().clusterId();
        long restoreId = storage.dataDir().restoreId();
        return new LogPosition(clusterId, restoreId, own.current(), lastWriteIndex, voterCount, wasLeader);
    }

    /** The index of the last entry that is a client's write; 0 if there is none. */
    public static long lastIndexIn(List<Entry> entries, StateMachine<?> machine) {
        return entries.reversed().stream()
                .filter(entry -> isWrite(entry, machine))
                .mapToLong(Entry::index)
                .findFirst()
                .orElse(0);
    }

    private static boolean isWrite(Entry entry, StateMachine<?> machine) {
        return entry.kind() == EntryKind.COMMAND
                && entry.payload().length > 0
                && !MemberCodec.isMemberCommand(entry.payload(), ProposalHeader.SIZE_BYTES)
                && machine.isClientWrite(entry.payload(), ProposalHeader.SIZE_BYTES);
    }
}
