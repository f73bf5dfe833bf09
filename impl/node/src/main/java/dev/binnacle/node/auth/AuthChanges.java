package dev.binnacle.node.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.Login;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/**
 * Replicates the changes of users and roles while authentication is enabled.
 *
 * <p>The store applies such a change if its user has the role root, whatever has become of the user's token. That rule
 * must stay, because all releases must apply a log alike. So the token is judged before the entry exists: the leader
 * proposes one change at a time, and only if the caller's login has not ended in the state after the previous one.
 * Otherwise a request with a stolen token could be under way while the password is changed, and set it again.
 */
public final class AuthChanges {
    /**
     * The user, the id of its password and the command, each with its length (4) → the revision (8), and the name of
     * the error if there is one.
     */
    static final PeerRequest<Change, StoreResponse> CHANGE = new PeerRequest<>(
            12,
            new PeerRequest.Codec<>(Change::encode, Change::decode),
            new PeerRequest.Codec<>(AuthChanges::encode, AuthChanges::decode));

    private final NodeContext node;
    private final LeaderAuthChanges leader;

    record Change(Login login, byte[] command) {
        private byte[] encode() {
            List<byte[]> parts =
                    List.of(login.user().getBytes(UTF_8), login.passwordId().getBytes(UTF_8), command);
            ByteBuffer buffer = ByteBuffer.allocate(
                    parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum());
            parts.forEach(part -> buffer.putInt(part.length).put(part));
            return buffer.array();
        }

        private static Change decode(byte[] body) {
            ByteBuffer buffer = ByteBuffer.wrap(body);
            String user = new String(PeerRpcCodec.readBytes(buffer), UTF_8);
            String passwordId = new String(PeerRpcCodec.readBytes(buffer), UTF_8);
            return new Change(new Login(user, passwordId), PeerRpcCodec.readBytes(buffer));
        }
    }

    public AuthChanges(NodeContext node) {
        this.node = node;
        this.leader = new LeaderAuthChanges(node);
        node.store().addObserver(leader);
        node.peers().serve(CHANGE, this::serve);
    }

    private void serve(Change change, ResponseCallback<StoreResponse> callback) {
        leader.add(change.login, change.command, callback);
    }

    /**
     * Calls back once this member has applied the change. It is sent only once, because it must not take effect twice.
     */
    public void replicate(Login login, byte[] command, ResponseCallback<StoreResponse> callback) {
        Change change = new Change(login, command);
        ResponseCallback<StoreResponse> onReply = (reply, failure) -> {
            if (failure != null) {
                callback.fail(failure);
            } else {
                respondWhenApplied(Objects.requireNonNull(reply), callback);
            }
        };
        node.replica()
                .leaderRequests()
                .<Long>run((leadership, found) -> found.succeed(leadership.leaderId()), (leaderId, failure) -> {
                    if (leaderId == null) {
                        callback.accept(null, failure);
                    } else if (leaderId == node.memberId()) {
                        serve(change, onReply);
                    } else {
                        node.peers().request(leaderId, CHANGE, change, onReply);
                    }
                });
    }

    /**
     * Any failure of the read is reported as a timeout, which tells the client that the change may have taken effect.
     */
    private void respondWhenApplied(StoreResponse response, ResponseCallback<StoreResponse> callback) {
        node.read((view, failure) -> {
            if (failure == null) {
                callback.succeed(response);
            } else {
                callback.fail(RequestFailure.TIMEOUT_WAIT_APPLIED);
            }
        });
    }

    private static byte[] encode(StoreResponse response) {
        byte[] error = (response.result() instanceof Result.Refused refused
                        ? refused.error().name()
                        : "")
                .getBytes(UTF_8);
        return ByteBuffer.allocate(Long.BYTES + error.length)
                .putLong(response.revision())
                .put(error)
                .array();
    }

    private static StoreResponse decode(byte[] body) {
        String error = new String(body, Long.BYTES, body.length - Long.BYTES, UTF_8);
        return new StoreResponse(
                ByteBuffer.wrap(body).getLong(),
                error.isEmpty() ? new Result.Done() : new Result.Refused(StoreError.valueOf(error)));
    }
}
