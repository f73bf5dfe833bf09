package dev.binnacle.etcd.kv;

import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.store.auth.Login;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One keep-alive stream. etcd's clients renew all their leases on one stream, so its requests run concurrently and
 * share the leader's round trips. Responses are sent in the order of the requests. No request is read while the client
 * reads no responses. Owned by the event loop.
 */
final class KeepAliveStream implements StreamingCall.RequestListener<LeaseKeepAliveRequest> {
    static final int PENDING_COUNT_MAX = 128;

    /** Renews a lease and completes {@code renewal}. */
    interface Renewer {
        void renew(long leaseId, Credentials caller, Renewal renewal);
    }

    private final StreamingCall<LeaseKeepAliveResponse> stream;
    private final Renewer renewer;
    private final int pendingCountMax;
    private final Queue<Renewal> pending = new ArrayDeque<>();
    private @Nullable Login firstLogin; // of a token
    private boolean isNextRequested = true;
    private boolean isHalfClosed;

    KeepAliveStream(StreamingCall<LeaseKeepAliveResponse> stream, Renewer renewer) {
        this.stream = stream;
        // Invalid JSON ends its stream at once, which would lose the responses to earlier requests.
        this.pendingCountMax = stream.isJson() ? 1 : PENDING_COUNT_MAX;
        this.renewer = renewer;
    }

    @Override
    public void onMessage(LeaseKeepAliveRequest request) {
        isNextRequested = false;
        Renewal renewal = new Renewal();
        pending.add(renewal);
        Credentials shown = stream.credentials();
        stream.authenticate(firstLogin == null ? shown : shown.continuing(firstLogin), (caller, error) -> {
            if (error == null) {
                if (firstLogin == null && caller.hasToken()) {
                    Login login = caller.login();
                    firstLogin = login.passwordId().isEmpty() ? null : login;
                }
                renewer.renew(request.getID(), caller, renewal);
            } else {
                renewal.fail(error);
            }
        });
        advance();
    }

    @Override
    public void onHalfClose() {
        isHalfClosed = true;
        advance();
    }

    @Override
    public void onReady() {
        advance();
    }

    private void advance() {
        for (Renewal first = pending.peek(); first != null && first.respond != null; first = pending.peek()) {
            pending.remove();
            first.respond.run();
        }
        if (isHalfClosed && pending.isEmpty()) {
            stream.close(Status.OK);
        } else if (!isNextRequested && pending.size() < pendingCountMax && stream.isReady()) {
            isNextRequested = true;
            stream.requestNext();
        }
    }

    /** A request without a response. May be completed on any thread. */
    final class Renewal {
        private @Nullable Runnable respond;

        void succeed(LeaseKeepAliveResponse response) {
            complete(() -> stream.send(response));
        }

        /** Ends the stream after the responses to earlier requests. */
        void fail(Status status) {
            complete(() -> stream.close(status));
        }

        void onEventLoop(Runnable task) {
            stream.onEventLoop(task);
        }

        private void complete(Runnable action) {
            stream.onEventLoop(() -> {
                respond = action;
                advance();
            });
        }
    }
}
