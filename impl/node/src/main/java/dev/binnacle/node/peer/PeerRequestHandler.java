package dev.binnacle.node.peer;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.Responder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes Raft messages of other members to the consensus agent, and serves the requests of {@link PeerRpcCodec}. */
public final class PeerRequestHandler implements PeerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PeerRequestHandler.class);

    private final MemberApi member;
    private final LeaderApi leader;
    private final DataDirApi dataDirs;
    private final ConsensusInbox consensus;
    private final Runnable onRemoval;
    private final HashSource hashes;

    /**
     * @param onRemoval runs when another member reports that this one was removed from the cluster
     */
    public PeerRequestHandler(
            MemberApi member,
            LeaderApi leader,
            DataDirApi dataDirs,
            ConsensusInbox consensus,
            Runnable onRemoval,
            HashSource hashes) {
        this.member = member;
        this.leader = leader;
        this.dataDirs = dataDirs;
        this.consensus = consensus;
        this.onRemoval = onRemoval;
        this.hashes = hashes;
    }

    @Override
    public void onMessage(Message message) {
        dataDirs.onMessageFor(message.to());
        if (!consensus.offerInput(new Input.Received(message))) {
            LOG.debug("the consensus agent is overloaded; dropped a message from {}", Long.toHexString(message.from()));
        }
    }

    @Override
    public void onRequest(long fromMemberId, int method, byte[] body, Responder responder) {
        try {
            dispatch(method, body, responder);
        } catch (RuntimeException e) {
            responder.refuse("malformed request " + method + ": " + e.getMessage());
        }
    }

    private void dispatch(int method, byte[] body, Responder responder) {
        switch (method) {
            case PeerRpcCodec.LEASE_RENEW ->
                leader.renewLeaseAsLeader(
                        PeerRpcCodec.decodeLong(body), replyCallback(responder, PeerRpcCodec::encodeLong));
            case PeerRpcCodec.LEASE_TIME_TO_LIVE -> {
                ByteBuffer request = ByteBuffer.wrap(body);
                leader.leaseTimeToLiveAsLeader(
                        request.getLong(), request.get() != 0, replyCallback(responder, PeerRpcCodec::encode));
            }
            case PeerRpcCodec.PROMOTE ->
                leader.promoteMemberAsLeader(
                        PeerRpcCodec.decodeLong(body),
                        replyCallback(
                                responder,
                                members -> PeerRpcCodec.encode(new ClusterMembers(member.clusterId(), members))));
            case PeerRpcCodec.MEMBERS ->
                responder.succeed(PeerRpcCodec.encode(new ClusterMembers(
                        member.clusterId(), member.view().members(), body.length == 0 ? 0 : dataDirs.history())));
            case PeerRpcCodec.REPLACE_DATA_DIR -> replaceDataDir(ByteBuffer.wrap(body), responder);
            case PeerRpcCodec.HASH_KV -> hashKv(PeerRpcCodec.decodeLong(body), responder);
            case PeerRpcCodec.HAS_DISK_SPACE ->
                responder.succeed(PeerRpcCodec.encodeLong(member.hasAmpleDiskSpace() ? 1 : 0));
            case PeerRpcCodec.PROPOSALS_REFUSED -> {
                for (ByteBuffer sequences = ByteBuffer.wrap(body); sequences.hasRemaining(); ) {
                    consensus.offerRefusal(sequences.getLong());
                }
                responder.succeed(new byte[0]);
            }
            case PeerRpcCodec.CHANGE_REFUSED -> {
                ByteBuffer refusal = ByteBuffer.wrap(body);
                consensus.offerChangeRefusal(
                        refusal.getLong(),
                        parseFailure(StandardCharsets.US_ASCII.decode(refusal).toString()));
                responder.succeed(new byte[0]);
            }
            default -> responder.refuse("unknown request " + method);
        }
    }

    private void replaceDataDir(ByteBuffer request, Responder responder) {
        long memberId = request.getLong();
        boolean isKnownToOther = request.hasRemaining() && request.get() != 0;
        dataDirs.replaceDataDir(memberId, isKnownToOther, replyCallback(responder, members -> {
            int generation = members.stream()
                    .filter(each -> each.memberId() == memberId)
                    .mapToInt(ClusterMember::generation)
                    .findFirst()
                    .orElseThrow();
            return new PeerRpcCodec.NewGeneration(generation, new ClusterMembers(member.clusterId(), members)).encode();
        }));
    }

    /** On a thread of its own, because it reads all records. */
    private void hashKv(long revision, Responder responder) {
        hashes.executor().execute(() -> {
            try {
                responder.succeed(hashes.encoder().encode(member.view(), revision));
            } catch (IllegalArgumentException e) {
                responder.refuse(String.valueOf(e.getMessage())); // compacted, or in the future
            }
        });
    }

    /** @param executor runs the encoder */
    public record HashSource(Executor executor, HashEncoder encoder) {}

    /** Computes the hash of all records through a revision. */
    @FunctionalInterface
    public interface HashEncoder {
        byte[] encode(View view, long revision);
    }

    private static <T> ResponseCallback<T> replyCallback(Responder responder, Function<T, byte[]> encoder) {
        return (value, failure) -> {
            if (value != null) {
                responder.succeed(encoder.apply(value));
            } else {
                responder.refuse((failure == null ? RequestFailure.STOPPED : failure).name());
            }
        };
    }

    /** Reads the text with which {@link #replyCallback} refuses a request. */
    static RequestFailure parseFailure(String text) {
        for (RequestFailure failure : RequestFailure.values()) {
            if (failure.name().equals(text)) {
                return failure;
            }
        }
        return RequestFailure.TIMEOUT;
    }

    @Override
    public PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body) {
        return PeerHttpEndpoints.get(member, Instant.now(), pathAndQuery);
    }

    @Override
    public void onUnreachable(long memberId) {
        consensus.offerInput(new Input.PeerUnreachable(memberId));
    }

    /**
     * A refusal stops the removed member. If one voter is left, only that voter refuses: a learner can apply the
     * removal first, while the voter still needs the removed member to learn that the removal is committed.
     */
    @Override
    public boolean acceptsMember(long memberId) {
        View view = member.view();
        if (!view.isRemovedMember(memberId)) {
            return true;
        }
        List<ClusterMember> voters =
                view.members().stream().filter(each -> !each.isLearner()).toList();
        return voters.size() == 1 && voters.get(0).memberId() != member.memberId();
    }

    @Override
    public void onRefused(long byMemberId, HandshakeRefusal reason) {
        if (reason == HandshakeRefusal.REMOVED) {
            onRemoval.run();
        }
    }

    @Override
    public byte[] introductionFor(long memberId) {
        return dataDirs.introductionFor(memberId);
    }

    @Override
    public boolean admits(long memberId, byte[] introduction) {
        return dataDirs.admits(memberId, introduction);
    }
}
