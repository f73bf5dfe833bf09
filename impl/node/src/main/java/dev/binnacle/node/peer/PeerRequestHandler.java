package dev.binnacle.node.peer;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.config.EtcdVersion;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.Responder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes Raft messages of other members to the consensus agent, and serves the requests of {@link PeerRpcCodec}. */
public final class PeerRequestHandler implements PeerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PeerRequestHandler.class);

    private final MemberApi member;
    private final LeaderApi leader;
    private final ConsensusInbox consensus;
    private final Runnable onRemoval;
    private final Executor hasher;
    private final HashEncoder hashEncoder;

    /**
     * @param onRemoval runs when another member reports that this one was removed from the cluster
     * @param hasher runs the hash encoder
     */
    public PeerRequestHandler(
            MemberApi member,
            LeaderApi leader,
            ConsensusInbox consensus,
            Runnable onRemoval,
            Executor hasher,
            HashEncoder hashEncoder) {
        this.member = member;
        this.leader = leader;
        this.consensus = consensus;
        this.onRemoval = onRemoval;
        this.hasher = hasher;
        this.hashEncoder = hashEncoder;
    }

    @Override
    public void onMessage(Message message) {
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
                responder.succeed(PeerRpcCodec.encode(
                        new ClusterMembers(member.clusterId(), member.view().members())));
            case PeerRpcCodec.HASH_KV -> hashKv(PeerRpcCodec.decodeLong(body), responder);
            case PeerRpcCodec.PROPOSALS_REFUSED -> {
                for (ByteBuffer sequences = ByteBuffer.wrap(body); sequences.hasRemaining(); ) {
                    consensus.offerRefusal(sequences.getLong());
                }
                responder.succeed(new byte[0]);
            }
            default -> responder.refuse("unknown request " + method);
        }
    }

    /** On a thread of its own, because it reads all records. */
    private void hashKv(long revision, Responder responder) {
        hasher.execute(() -> {
            try {
                responder.succeed(hashEncoder.encode(member.view(), revision));
            } catch (IllegalArgumentException e) {
                responder.refuse(String.valueOf(e.getMessage())); // compacted, or in the future
            }
        });
    }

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
        String path = pathAndQuery.split("\\?", 2)[0];
        return switch (path) {
            case "/members" ->
                PeerHttpResponse.json(200, PeerRpcCodec.json(member.view().members()));
            case "/version" ->
                PeerHttpResponse.json(200, EtcdVersion.json(member.view().clusterVersion()));
            case "/raft/probing" -> PeerHttpResponse.text(200, "{\"OK\":true,\"Now\":\"" + Instant.now() + "\"}\n");
            case "/downgrade/enabled" ->
                member.leaderId() == 0
                        ? PeerHttpResponse.text(500, "failed linearized read: there is no leader\n")
                        : PeerHttpResponse.text(
                                200,
                                String.valueOf(!member.view().downgradeTarget().isEmpty()));
            default -> PeerHttpResponse.text(404, "404 page not found\n");
        };
    }

    @Override
    public void onUnreachable(long memberId) {
        consensus.offerInput(new Input.PeerUnreachable(memberId));
    }

    @Override
    public boolean acceptsMember(long memberId) {
        return !member.view().isRemovedMember(memberId);
    }

    @Override
    public void onRefused(long byMemberId, HandshakeRefusal reason) {
        if (reason == HandshakeRefusal.REMOVED) {
            onRemoval.run();
        }
    }
}
