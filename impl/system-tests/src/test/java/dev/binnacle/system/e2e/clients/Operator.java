package dev.binnacle.system.e2e.clients;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Administers a cluster of three members as root, and decides to which member the programs connect. */
final class Operator implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 5;
    private static final long WRITE_NS_MAX = 1_000_000_000L;
    private static final int SMOOTHING = 4;
    private static final Set<Status.Code> PASSING = Set.of(Status.Code.UNAVAILABLE, Status.Code.UNAUTHENTICATED);

    interface Action {
        void run() throws Exception;
    }

    final Members members;
    private final Map<Integer, PlainClient> clients = new HashMap<>();
    private volatile int entry;
    private boolean hasAuthentication;
    private long compactedRevision;
    private long usualWriteNs;

    Operator(Members members) {
        this.members = members;
    }

    /** The member that gets the next connection of a program. */
    int entry() {
        return entry;
    }

    boolean hasAuthentication() {
        return hasAuthentication;
    }

    /** Brings a used cluster into the state in which each sequence begins: the programs connect to the leader. */
    void reset(boolean withUsers) throws Exception {
        if (withUsers != hasAuthentication) {
            setAuthentication(withUsers);
        }
        entry = members.leader();
    }

    void setAuthentication(boolean isEnabled) throws Exception {
        if (isEnabled) {
            call(AuthGrpc.getAuthEnableMethod(), "");
        } else {
            call(AuthGrpc.getAuthDisableMethod(), "");
        }
        hasAuthentication = isEnabled;
        disconnect();
    }

    <R> R call(MethodDescriptor<? extends Message, R> method, String fields) throws Exception {
        return callAt(entry, new Request<>(method, fields));
    }

    /** Like any program, it repeats a call that meets a change of the leader or an expired token. */
    private <R> R callAt(int member, Request<R> request) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return clientOf(member).call(request);
            } catch (StatusRuntimeException e) {
                disconnect();
                if (attempt == ATTEMPTS_MAX || !PASSING.contains(e.getStatus().getCode())) {
                    throw e;
                }
            }
        }
    }

    private PlainClient clientOf(int member) throws Exception {
        PlainClient client = clients.get(member);
        if (client == null) {
            client = new PlainClient(members.port(member));
            clients.put(member, client);
            if (hasAuthentication) {
                client.logIn("root");
            }
        }
        return client;
    }

    /** Returns the revision. */
    long write(String key) throws Exception {
        long startNs = System.nanoTime();
        long revision = callAt(entry, Request.put(key, 1)).getHeader().getRevision();
        usualWriteNs += (Math.min(System.nanoTime() - startNs, WRITE_NS_MAX) - usualWriteNs) / SMOOTHING;
        return revision;
    }

    /** The moving average of the time of a write, which shows how busy the machine is. */
    Duration usualWriteTime() {
        return Duration.ofNanos(usualWriteNs);
    }

    /** Writes keys that nobody watches, and returns the newest revision. */
    long writeOtherKeys() throws Exception {
        write("other/1");
        return write("other/2");
    }

    void compact(long revision) throws Exception {
        if (revision > compactedRevision) {
            call(KVGrpc.getCompactMethod(), "revision: " + revision + " physical: true");
            compactedRevision = revision;
        }
    }

    private StatusResponse statusOf(int member) throws Exception {
        return callAt(member, new Request<>(MaintenanceGrpc.getStatusMethod(), ""));
    }

    /** The member of the programs loses the leadership if it has it, and gets it otherwise. */
    void changeLeader() throws Exception {
        int leader = members.leader();
        long next = statusOf(leader == entry ? members.after(entry) : entry)
                .getHeader()
                .getMemberId();
        callAt(
                leader,
                new Request<>(MaintenanceGrpc.getMoveLeaderMethod(), "targetID: " + Long.toUnsignedString(next)));
    }

    /** Each member stops while it serves the programs, which then connect to the next one. */
    void restartInTurn(Action whileOneIsDown) throws Exception {
        for (int count = 0; count < members.kind.count; count++) {
            int member = entry;
            entry = members.after(member);
            disconnect();
            members.stop(member);
            whileOneIsDown.run();
            members.start(member);
            members.awaitServing(member);
        }
    }

    /** Any use of a token extends its life, so this wait cannot ask whether it is over. It checks that afterwards. */
    void awaitExpiryOfTokens() throws Exception {
        if (!hasAuthentication) {
            return;
        }
        try (PlainClient witness = new PlainClient(members.port(entry))) {
            witness.logIn("root");
            Thread.sleep(members.kind.renewalInterval().toMillis());
            witness.start(Request.put("other/1", 1)).requireEnd(Refusal.LOGIN_REQUIRED, "invalid auth token");
        }
    }

    private void disconnect() {
        clients.values().forEach(PlainClient::close);
        clients.clear();
    }

    @Override
    public void close() {
        disconnect();
        members.close();
    }
}
