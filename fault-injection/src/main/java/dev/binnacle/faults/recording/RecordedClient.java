package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.harness.nemesis.RunClock;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client whose operations are recorded. It sends one request at a time, always to the same member. After an operation
 * with unknown outcome it continues with a new number and a new connection, since the old operation may still be in
 * progress. Used by one thread.
 */
public final class RecordedClient implements AutoCloseable {
    public static final long TIMEOUT_MS = 1_500;
    private static final long FAILURE_PAUSE_MS = 50;

    /**
     * The members that clients can connect to.
     *
     * @param names the current members
     * @param endpoint of a member
     */
    public record MemberDirectory(Supplier<List<String>> names, Function<String, Endpoint> endpoint) {}

    private final HistoryRecorder recorder;
    private final MemberDirectory members;
    private final String workload;
    private final int memberIndex;
    private final Random random;
    private int client;
    private String member = "";
    private @Nullable MemberClient connection;
    private long intendedNs = -1;

    /** @param memberIndex selects the member, modulo their number */
    public RecordedClient(
            HistoryRecorder recorder, MemberDirectory members, String workload, int memberIndex, long seed) {
        this.recorder = recorder;
        this.members = members;
        this.workload = workload;
        this.memberIndex = memberIndex;
        this.random = new Random(seed);
        this.client = recorder.nextClientNumber();
    }

    /** Creates another client of the same workload for one of the current members. */
    public RecordedClient newClientOf(String name) {
        return new RecordedClient(
                recorder, members, workload, members.names().get().indexOf(name), random.nextLong());
    }

    public Random random() {
        return random;
    }

    public int client() {
        return client;
    }

    public String member() {
        return member;
    }

    public StoreApi api() {
        return recorder.api();
    }

    /** The store may have compacted older revisions before the run began. */
    public long oldestRevision() {
        return recorder.oldestRevision();
    }

    /** Declares the current one of this client's watches of all keys, each of which continues the previous one. */
    public void setWatchOfHistory(WatchRecorder stream) {
        recorder.setWatchOfHistory(this, stream);
    }

    /** The revision up to which such watches have seen all changes; unlimited if there are none. */
    public long watchedRevision() {
        return recorder.watchedRevision();
    }

    public RunClock clock() {
        return recorder.clock();
    }

    /** Sets the intended start of the next operation. */
    public void setIntendedStart(long atNs) {
        intendedNs = atNs;
    }

    /** Sends a request, waits for the result and records both. */
    public CallResult call(EtcdRequest request) {
        EtcdRequest sent = api().isKubernetes() ? request : EtcdRequest.askingForPrevious(request);
        return call(sent, member -> member.call(sent, TIMEOUT_MS));
    }

    /** Grants a lease. The history does not contain its time to live. */
    public CallResult grant(long lease, long ttlSeconds) {
        return call(new EtcdRequest.Grant(lease), member -> member.grant(lease, ttlSeconds, TIMEOUT_MS));
    }

    /**
     * Calls {@code send} and records {@code recordedRequest} instead of the real request. For requests that the history
     * cannot represent, and for histories that claim more than the client requested.
     */
    public CallResult call(EtcdRequest recordedRequest, Function<MemberClient, CallResult> send) {
        MemberClient memberClient = connection();
        long callNs = clock().nowNs();
        CallResult result = send.apply(memberClient);
        recorder.add(entry(callNs), recordedRequest, result);
        intendedNs = -1;
        if (result.outcome() == CallResult.OutcomeKind.INFO) {
            replaceClient();
        } else if (result.outcome() == CallResult.OutcomeKind.FAIL) {
            memberClient.resetConnectBackoff();
            clock().waitMs(FAILURE_PAUSE_MS);
        }
        return result;
    }

    /** Records a watch, unless it has no responses: one that a stopped member refused must not count as a success. */
    public void record(Watch watch, long callNs) {
        if (!watch.responses().isEmpty()) {
            recorder.add(entry(callNs), watch);
        }
    }

    /**
     * Leaves a watch of the current connection to the {@link WaitingWatches}, which record it when it has caught up,
     * and continues as a new client.
     */
    public void handOver(WatchRecorder stream, long callNs) {
        recorder.waitingWatches().add(entry(callNs), stream, Objects.requireNonNull(connection));
        connection = null;
        replaceClient();
    }

    private HistoryRecorder.RecordedCall entry(long callNs) {
        return new HistoryRecorder.RecordedCall(
                client, member, workload, intendedNs < 0 ? callNs : intendedNs, callNs, clock().nowNs());
    }

    /** Returns the connection to the member of this client. */
    public MemberClient connection() {
        List<String> names = members.names().get();
        if (connection == null || !names.contains(member)) {
            close();
            member = names.get(Math.floorMod(memberIndex, names.size()));
            connection = new MemberClient(members.endpoint().apply(member));
        }
        return connection;
    }

    /** Returns the address of the member of this client. */
    public Endpoint endpoint() {
        connection();
        return members.endpoint().apply(member);
    }

    /** Continues as a new client with a new connection. */
    public void replaceClient() {
        close();
        client = recorder.nextClientNumber();
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
