package dev.binnacle.replication.healing;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LineageGuard;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.peer.PeerReleases;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.Responder;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The peer port of a running member. It decides who is admitted, and passes on their messages and requests. */
public final class PeerGate implements PeerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PeerGate.class);

    /** More terms might not fit into the first frame that a member accepts. */
    private static final int INTRODUCED_TERM_COUNT = 8;

    private final ReplicaContext<?> node;
    private final PeerAdmission admission;
    private final Executor fileWorker;
    private final Runnable onRemoval;
    private final Function<String, PeerHttpResponse> httpEndpoints;
    private final DisputeSettlement settlement;
    private final PeerReleases releases;
    private final BiPredicate<Message, byte[]> guard = this::passes;
    private volatile Consumer<byte[]> callers = introduction -> {};
    private volatile Consumer<List<URI>> refusals = urls -> {};
    private volatile BooleanSupplier tellsOfRemovals = () -> true;

    /**
     * @param fileWorker ends before the files of the member are closed
     * @param canKeepFiles whether a healing would have the room to set the files aside
     * @param onRemoval runs when another member reports that this one was removed from the cluster
     */
    public PeerGate(
            ReplicaContext<?> node,
            PeerAdmission admission,
            Executor fileWorker,
            BooleanSupplier canKeepFiles,
            Runnable onRemoval,
            Function<String, PeerHttpResponse> httpEndpoints) {
        this.node = node;
        this.admission = admission;
        this.fileWorker = fileWorker;
        this.onRemoval = onRemoval;
        this.httpEndpoints = httpEndpoints;
        this.settlement = new DisputeSettlement(node, admission, fileWorker, canKeepFiles);
        this.releases = new PeerReleases(
                node.registry(), node.release(), () -> node.peers().stats().keySet());
        node.applier().addObserver(new HealingLeader(node, admission));
        node.peers().serve(PeerRpcCodec.MEMBERS, (nothing, callback) -> callback.succeed(describeCluster()));
    }

    public void start() {
        settlement.start();
    }

    /** For a lone member, which asks its callers, and whose removals may be in doubt. */
    public void reportCallers(Callers listener, BooleanSupplier areRemovalsMeant) {
        callers = listener;
        tellsOfRemovals = areRemovalsMeant;
    }

    /** The listener gets the URLs of each peer at which another store may run. */
    public void reportRefusals(Consumer<List<URI>> listener) {
        refusals = listener;
    }

    public LogPosition position() {
        Lineage own = node.lineage().own().current();
        long lastWriteIndex = admission.hasWrites() ? own.newest().lastIndex() : 0;
        long clusterId = node.identity().clusterId();
        boolean isLeader = node.state().isLeader();
        long restoreId = admission.record().restoreId();
        return new LogPosition(clusterId, restoreId, own, lastWriteIndex, 0, isLeader, admission.isOrderConfirmed());
    }

    private ClusterMembers describeCluster() {
        LogPosition position = position();
        long tokenHash = ClusterIds.ofToken(node.config().cluster().token());
        DataDirRecord withOwn = admission.record().withPeer(node.memberId(), admission.own());
        var sender = new Sender(node.memberId(), tokenHash, withOwn.peers(), position);
        return new ClusterMembers(position.clusterId(), admission.members(), position.restoreId(), sender);
    }

    @Override
    public void onMessage(Message message) {
        onMessage(message, new byte[0]);
    }

    @Override
    public void onMessage(Message message, byte[] stamp) {
        if (ServerIds.areOfOneMember(message.to(), node.memberId())) {
            admission.onAddressedAs(ServerIds.generationOf(message.to(), node.memberId()));
        }
        if (!node.inbox().offerMessage(message, stamp, guard)) {
            LOG.debug("the consensus agent is overloaded; dropped a message from {}", Long.toHexString(message.from()));
        }
    }

    /** Whether the core may get a message with this stamp. Consensus thread only. */
    boolean passes(Message message, byte[] stamp) {
        LineageGuard lineage = node.lineage();
        boolean passes = lineage.passes(message, stamp);
        if (passes && message instanceof Message.AckedIndexNotice notice && lineage.showsLostEntries(notice, stamp)) {
            admission.giveUp(new DataLostException("this member acknowledged the log up to entry " + notice.ackedIndex()
                    + " but its log has other entries there: the disk lost what it had confirmed"));
            return false;
        }
        return passes;
    }

    @Override
    public void onRequest(long fromMemberId, int method, byte[] body, Responder responder) {
        node.peers().onRequest(method, body, responder);
    }

    @Override
    public PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body) {
        return httpEndpoints.apply(pathAndQuery);
    }

    @Override
    public void onUnreachable(long memberId) {
        node.inbox().offerInput(new Input.PeerUnreachable(memberId));
    }

    /**
     * A refusal stops the removed member. If one voter is left, only that voter refuses: a learner can apply the
     * removal first, while the voter still needs the removed member to learn that the removal is committed.
     */
    @Override
    public boolean acceptsMember(long memberId) {
        AppliedState applied = node.applier().applied();
        if (!applied.isRemovedMember(memberId) || !tellsOfRemovals.getAsBoolean()) {
            return true;
        }
        List<ClusterMember> voters =
                applied.members().stream().filter(each -> !each.isLearner()).toList();
        return voters.size() == 1 && voters.get(0).memberId() != node.memberId();
    }

    @Override
    public void onCall(byte[] introduction) {
        callers.accept(introduction);
    }

    @Override
    public void onRefused(long byMemberId, HandshakeRefusal reason) {
        if (reason == HandshakeRefusal.REMOVED) {
            LOG.warn(
                    "member {} says that this one was removed. If --force-new-cluster has done that, the files of this"
                            + " member may have writes that the cluster lacks; they stay as they are",
                    Long.toHexString(byMemberId));
            onRemoval.run();
        } else if (reason != HandshakeRefusal.MEMBER_ID || !admission.hasWrites()) {
            // That refusal also comes from each member that waits, whose data matters only to a store without any.
            refusals.accept(node.peers().urlsOf(byMemberId));
        }
    }

    @Override
    public byte[] introductionFor(long memberId) {
        Lineage own = node.lineage().own().current();
        Lineage excerpt = own.excerpt(INTRODUCED_TERM_COUNT - 1, own.firstMarkedIndex());
        return admission.introductionFor(memberId, node.release(), excerpt);
    }

    @Override
    public boolean hasDivergedLog(long memberId, byte[] introduction) {
        return Introduction.decode(introduction)
                .filter(peer -> settlement.findsDivergence(memberId, peer, false)
                        || node.lineage().disputes().has(peer.serverIdOf(memberId)))
                .isPresent();
    }

    @Override
    public Optional<Executor> admissionExecutor(long memberId, byte[] introduction) {
        return Introduction.decode(introduction)
                .filter(peer -> memberId != 0 && !admission.hasMet(memberId, peer))
                .map(peer -> fileWorker);
    }

    @Override
    public boolean admits(long memberId, byte[] introduction) {
        // What a diverged log says about the generation of this member does not count.
        boolean isAdmitted = !hasDivergedLog(memberId, introduction) && admission.admits(memberId, introduction);
        if (isAdmitted) {
            Introduction peer = Introduction.decode(introduction).orElseThrow();
            // The caller may be a leader that was added after the last entry of this member, and needs its replies.
            if (ClusterMember.find(admission.members(), memberId) == null) {
                node.peers().addMember(memberId, peer.urls());
            }
            releases.onHandshake(memberId, peer.release());
        }
        return isAdmitted;
    }
}
