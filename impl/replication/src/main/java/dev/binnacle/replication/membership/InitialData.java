package dev.binnacle.replication.membership;

import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a cluster contains when it is founded. The methods may wait for files. */
public interface InitialData {
    /** An empty cluster, against which nothing speaks. */
    InitialData NONE = new InitialData() {};

    /** Names what is restored, with the same text on all members. It is empty for an empty cluster. */
    default String source() {
        return "";
    }

    /** Present if the source is the former data of a member. */
    default Optional<Rescue> rescue() {
        return Optional.empty();
    }

    /** 0 without a rescue. */
    default long rescuedAtMs() {
        return rescue().map(Rescue::orderedAtMs).orElse(0L);
    }

    /** As far as the record tells, because the log may be damaged or locked. */
    default boolean isRescueDue(Findings files, long nowMs) {
        long restoredAtMs = files.record() == null ? 0 : files.record().restoredAtMs();
        return rescue().stream().anyMatch(order -> order.isOutdated(restoredAtMs, 0, nowMs));
    }

    /** Leaves an empty data dir, and deletes nothing. The survivor later restores from what it has set aside. */
    default void setAsideForRescue() throws IOException {}

    /** Completes what a crash or a failure has interrupted. Comes before each look at the files. */
    default void resumeRescue() throws IOException {}

    /** Why no cluster may be founded although no member objects, with the remedy. */
    default Optional<String> obstacle() throws IOException {
        return Optional.empty();
    }

    /**
     * Present if the backup is certain to have later writes than the closed files with this record. It says so, and
     * names the restore.
     */
    default Optional<String> laterBackup(DataDirRecord record) {
        return Optional.empty();
    }

    /** The place of another data dir on the volume of this member, which may be the one that was meant. */
    default Optional<String> otherData() {
        return Optional.empty();
    }

    /** Atomically replaces the empty data dir by one that has the data of the source, these members and this record. */
    default void restore(List<ClusterMember> members, DataDirRecord record) throws IOException {
        throw new IllegalStateException("there is no source to restore");
    }
}
