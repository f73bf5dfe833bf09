package dev.binnacle.replication.feature;

import dev.binnacle.replication.consensus.FollowerTerm;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Requests to the leader that carry the {@link FollowerTerm} of their sender: its server (8) and term (8) follow the
 * usual bytes.
 */
public final class ConfirmingRequests<Q, R> {
    private static final int TERM_BYTES = 2 * Long.BYTES;

    private final ReplicaContext<?> replica;
    private final PeerRequest.Codec<Q> plain;
    private final PeerRequest<Asked<Q>, R> type;
    private final Handler<Q, R> asLeader;

    /** Serves a request on the leader, and must return at once. */
    public interface Handler<Q, R> {
        /** @param asker null if the request is of this member */
        void handle(Q request, @Nullable FollowerTerm asker, ResponseCallback<R> callback);
    }

    private record Asked<Q>(Q request, FollowerTerm asker) {}

    /** Also serves the other members. The decoder of {@code kind} must ignore the bytes after its own. */
    public ConfirmingRequests(ReplicaContext<?> replica, PeerRequest<Q, R> kind, Handler<Q, R> asLeader) {
        this.replica = replica;
        this.plain = kind.request();
        this.asLeader = asLeader;
        this.type = new PeerRequest<>(kind.method(), new PeerRequest.Codec<>(this::encode, this::decode), kind.reply());
        replica.peers().serve(type, (asked, callback) -> asLeader.handle(asked.request, asked.asker, callback));
    }

    /** As {@link ReplicaContext#askLeader}. */
    public void askLeader(Q request, ResponseCallback<R> callback) {
        replica.leaderRequests()
                .run(
                        (leadership, attempt) -> {
                            if (leadership.leaderId() == replica.memberId()) {
                                asLeader.handle(request, null, attempt);
                            } else {
                                FollowerTerm own =
                                        new FollowerTerm(replica.condition().serverId(), leadership.term());
                                replica.peers()
                                        .request(leadership.leaderId(), type, new Asked<>(request, own), attempt);
                            }
                        },
                        callback);
    }

    private byte[] encode(Asked<Q> asked) {
        byte[] request = plain.encoder().apply(asked.request);
        FollowerTerm asker = asked.asker;
        return ByteBuffer.allocate(request.length + TERM_BYTES)
                .put(request)
                .putLong(asker.serverId())
                .putLong(asker.term())
                .array();
    }

    private Asked<Q> decode(byte[] body) {
        Q request = plain.decoder().apply(body);
        ByteBuffer rest = ByteBuffer.wrap(body).position(plain.encoder().apply(request).length);
        return new Asked<>(request, new FollowerTerm(rest.getLong(), rest.getLong()));
    }
}
