package dev.binnacle.replication.healing;

import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.peer.DataDirApi;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.log.WriteAheadLog;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Finds damage to the log of a running member, and helps other members that have lost their data. */
public final class Healing {
    private final long memberId;
    private final PeerAdmission admission;
    private final Worker fileWorker;
    private final HealingLeader leader;
    private final DisputeSettlement settlement;
    private final PeriodicLogCheck logCheck;

    /**
     * @param fileWorker ends before the files of the member are closed
     * @param canKeepFiles whether a healing would have the room to set the files aside
     */
    public Healing(
            ReplicaContext<?> node,
            PeerAdmission admission,
            WriteAheadLog log,
            Worker fileWorker,
            BooleanSupplier canKeepFiles) {
        this.memberId = node.memberId();
        this.admission = admission;
        this.fileWorker = fileWorker;
        this.settlement = new DisputeSettlement(node, admission, fileWorker, canKeepFiles);
        this.leader = new HealingLeader(node, admission, settlement, fileWorker);
        this.logCheck = new PeriodicLogCheck(log, node.timers().on(fileWorker));
    }

    public void start() {
        logCheck.start();
        settlement.start();
    }

    /** Decides the handshakes with other members. */
    public DataDirApi dataDirs() {
        return leader;
    }

    /** Stores where the other members are, for the day when the database is lost. */
    public void recordMembers(List<ClusterMember> members) {
        fileWorker.execute(() -> admission.setPeerUrls(DataDirRecord.urlsOfOthers(members, memberId)));
    }
}
