package dev.binnacle.replication.healing;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.lineage.Disputes.Dispute;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LineageGuard;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRequest.Codec;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.DisputeRules;
import dev.binnacle.replication.runtime.ConditionLog;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides what becomes of a member whose log has diverged from that of a peer. It asks the other side again and again,
 * and gives up its files only when that side has proved that it serves, and its own side has no majority left. Until
 * then it changes nothing, and says why.
 */
final class DisputeSettlement {
    private static final Logger LOG = LoggerFactory.getLogger(DisputeSettlement.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final String NOT_SERVING = "no leader with the other log serves and lists this member";
    private static final Codec<Position> POSITION = new Codec<>(Position::encode, Position::decode);

    /** Goes to a URL, because the two members refuse each other's handshakes. */
    static final PeerRequest<Position, Position> COMPARE = new PeerRequest<>(30, POSITION, POSITION);

    private final ReplicaContext<?> node;
    private final PeerAdmission admission;
    private final Executor fileWorker;
    private final BooleanSupplier canKeepFiles;
    private final ConditionLog log;
    private final Set<URI> asked = ConcurrentHashMap.newKeySet();
    private volatile String obstacle = NOT_SERVING;

    /**
     * What one side of a dispute says.
     *
     * @param introduction with the whole lineage
     * @param supporters the members that have the sender's log; none unless it has just confirmed that it leads
     */
    record Position(long fromMemberId, long toMemberId, byte[] introduction, List<Long> supporters) {
        private byte[] encode() {
            return CommandWriter.write(out -> out.number(fromMemberId)
                    .number(toMemberId)
                    .bytes(introduction)
                    .list(supporters, CommandWriter::number));
        }

        private static Position decode(byte[] bytes) {
            CommandReader in = new CommandReader(bytes, 0);
            return new Position(in.number(), in.number(), in.bytes(), in.list(in::number));
        }
    }

    /** @param canKeepFiles whether the disk has room for the files of this member beside new ones */
    DisputeSettlement(
            ReplicaContext<?> node, PeerAdmission admission, Executor fileWorker, BooleanSupplier canKeepFiles) {
        this.node = node;
        this.admission = admission;
        this.fileWorker = fileWorker;
        this.canKeepFiles = canKeepFiles;
        this.log = new ConditionLog(LOG, Level.ERROR, node.clock()::nowNs);
        node.peers().serve(COMPARE, this::answer);
    }

    void start() {
        node.timers().every(INTERVAL, this::askAll);
    }

    /** Whether the member that introduces itself so has a diverged log. That begins a dispute. Any thread. */
    boolean findsDivergence(long memberId, Introduction peer, boolean isWhole) {
        Lineage theirs = peer.lineage();
        LineageGuard guard = node.lineage();
        return admission.sharesOrigin(memberId, peer, guard.own().current().sharesElection(theirs, 0))
                && guard.findsDivergence(peer.serverIdOf(memberId), theirs, isWhole, peer.urls());
    }

    private boolean findsDivergence(Position other) {
        return ServerIds.areOfOneMember(other.toMemberId, node.memberId())
                && Introduction.decode(other.introduction)
                        .filter(peer -> findsDivergence(other.fromMemberId, peer, true))
                        .isPresent();
    }

    private void askAll() {
        List<Dispute> disputes = node.lineage().disputes().expire();
        report(disputes);
        for (Dispute dispute : disputes) {
            long memberId = node.peers().memberIdOf(dispute.serverId());
            for (URI url : dispute.urls().isEmpty() ? node.peers().urlsOf(memberId) : dispute.urls()) {
                if (asked.add(url)) {
                    node.peers().requestUrl(url, COMPARE, positionFor(memberId, List.of()), (other, failure) -> {
                        asked.remove(url);
                        if (other != null && findsDivergence(other) && !other.supporters.isEmpty()) {
                            onOtherSideServing(dispute, url, other.supporters);
                        }
                    });
                }
            }
        }
    }

    private void report(List<Dispute> disputes) {
        boolean hasLeader = node.state().leadership().isLeaderKnown();
        if (disputes.isEmpty()) {
            obstacle = NOT_SERVING;
            node.condition().setDispute(hasLeader ? "" : admission.refusal());
            log.end("serves", "no member with a diverged log is in contact any more");
            return;
        }
        String cause = obstacle;
        String reason =
                describe(disputes.getFirst()) + Explanations.of(hasLeader ? "dispute.led" : "dispute", any -> cause);
        node.condition().setDispute(hasLeader ? "" : reason);
        log.begin(hasLeader ? "serves" : cause, () -> reason);
    }

    private String describe(Dispute dispute) {
        return "a disk has gone back in time: this member and member "
                + Long.toHexString(node.peers().memberIdOf(dispute.serverId())) + " " + dispute.finding();
    }

    private Position positionFor(long memberId, List<Long> supporters) {
        byte[] introduction = admission.introductionFor(
                memberId, node.release(), node.lineage().own().current());
        return new Position(node.memberId(), memberId, introduction, supporters);
    }

    /** A leader that has run through the event may have lost its majority, so a read must confirm it first. */
    private void answer(Position other, ResponseCallback<Position> callback) {
        long askerId = other.fromMemberId;
        if (findsDivergence(other) && node.state().isLeader() && admission.knows(askerId)) {
            node.consensus().read((applied, failure) -> {
                boolean canHeal = applied != null && applied.table().find(askerId) != null;
                callback.succeed(positionFor(askerId, canHeal ? supporters() : List.of()));
            });
        } else {
            callback.succeed(positionFor(askerId, List.of()));
        }
    }

    private List<Long> supporters() {
        long firstIndex = node.lineage().own().current().newest().firstIndex();
        List<Long> supporters = new ArrayList<>(List.of(node.memberId()));
        node.state().raftStatus().matchIndexes().forEach((memberId, index) -> {
            if (index >= firstIndex && !node.lineage().disputes().hasMember(memberId)) {
                supporters.add(memberId);
            }
        });
        return supporters;
    }

    /** The two logs may list different members, and then each can have a majority and acknowledged writes. */
    private void onOtherSideServing(Dispute dispute, URI leaderUrl, List<Long> supporters) {
        boolean hasRemoved = supporters.stream().anyMatch(node.applier().applied()::isRemovedMember);
        boolean hasLeader = node.state().leadership().isLeaderKnown();
        var action = DisputeRules.decide(node.state().membership().voters(), supporters, hasRemoved, hasLeader);
        if (action == Action.SERVE) {
            obstacle = "its own log lists other members than the log that serves, and they may have a majority too";
        } else if (action == Action.STOP) {
            String finding = describe(dispute) + Explanations.of("dispute.outgrown", any -> "");
            admission.giveUp(new DataLostException(action, finding, List.of(leaderUrl)));
        } else {
            String finding = describe(dispute) + ", and a majority serves with the other log";
            fileWorker.execute(() -> {
                if (canKeepFiles.getAsBoolean()) {
                    admission.giveUp(new DataLostException(action, finding, List.of(leaderUrl)));
                } else {
                    obstacle = "its disk has no room for its files beside the data of the majority";
                }
            });
        }
    }
}
