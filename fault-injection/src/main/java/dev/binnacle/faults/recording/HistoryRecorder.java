package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.store.Deviation;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.harness.nemesis.RunClock;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Writes the history, one line for each completed operation. Thread-safe. */
public final class HistoryRecorder implements AutoCloseable {
    private final BufferedWriter history; // guarded by this
    private final RunClock clock;
    private final StoreApi api;
    private final HeldPuts heldPuts = new HeldPuts();
    private final ConfirmedChanges changes = new ConfirmedChanges();
    private final WaitingWatches waitingWatches = new WaitingWatches(this, changes);
    private final InitialState initial;
    private final OperationStatistics statistics;
    private final AtomicLong compactedRevisionMax = new AtomicLong();
    private final Map<RecordedClient, WatchRecorder> watchesOfHistory = new ConcurrentHashMap<>();
    private final AtomicInteger clientCount = new AtomicInteger();

    /** For an empty store with etcd's whole API. */
    public HistoryRecorder(Path directory, RunClock clock, OperationStatistics statistics) throws IOException {
        this(directory, clock, statistics, StoreApi.ETCD, InitialState.EMPTY);
    }

    /** Writes to {@code history.jsonl} in the directory of the run. */
    public HistoryRecorder(
            Path directory, RunClock clock, OperationStatistics statistics, StoreApi api, InitialState initial)
            throws IOException {
        this.api = api;
        this.initial = initial;
        this.history = Files.newBufferedWriter(directory.resolve("history.jsonl"), StandardCharsets.UTF_8);
        this.clock = clock;
        this.statistics = statistics;
        write(HistoryJson.header(initial));
    }

    public InitialState initial() {
        return initial;
    }

    public StoreApi api() {
        return api;
    }

    /** The oldest revision that the history knows, and so the oldest that clients should ask for. */
    long oldestRevision() {
        return initial.revision() <= 1 ? 1 : initial.revision() + 1;
    }

    public WaitingWatches waitingWatches() {
        return waitingWatches;
    }

    public RunClock clock() {
        return clock;
    }

    public OperationStatistics statistics() {
        return statistics;
    }

    /** The revision after the initial state, and after the last compaction that may have happened. */
    public long firstRevisionWithEvents() {
        return Math.max(initial.revision(), compactedRevisionMax.get()) + 1;
    }

    void setWatchOfHistory(RecordedClient client, WatchRecorder stream) {
        watchesOfHistory.put(client, stream);
    }

    long watchedRevision() {
        return watchesOfHistory.values().stream()
                .mapToLong(stream -> Math.max(stream.receivedRevision(), stream.start() - 1))
                .max()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns a new client number. */
    int nextClientNumber() {
        return clientCount.incrementAndGet();
    }

    /**
     * The client, the member and the times of a request.
     *
     * @param client has no other pending operation
     * @param member the member that received the request
     * @param intendedNs when the request should have started; the call is later if all clients were busy
     */
    public record RecordedCall(
            int client, String member, String workload, long intendedNs, long callNs, long returnNs) {
        RecordedCall returningAt(long laterNs) {
            return new RecordedCall(client, member, workload, intendedNs, callNs, laterNs);
        }
    }

    void add(RecordedCall call, EtcdRequest request, CallResult result) {
        if (request instanceof EtcdRequest.Compact compact
                && (result.isOk() || result.outcome() == CallResult.OutcomeKind.INFO)) {
            compactedRevisionMax.accumulateAndGet(compact.at(), Math::max);
        }
        JsonObjectBuilder line = commonFields(call).number("call", call.callNs());
        if (result.outcome() != CallResult.OutcomeKind.INFO) {
            line.number("return", call.returnNs());
        }
        line.text("outcome", result.outcome().jsonName());
        HistoryJson.addRequest(line, request);
        if (result.response() != null) {
            HistoryJson.addResponse(line, request, api.judged(request, result.response()));
        }
        line.text("err", result.error());
        if (result.term() > 0) {
            line.number("term", result.term());
        }
        if (!(holdsPuts() && heldPuts.hold(request, result, line))) {
            write(line.toString());
        }
        changes.add(call, request, result);
        statistics.coverage().add(call.workload(), request, result);
        statistics.count(call, requestKind(request), result.outcome());
    }

    /** Records a watch that has ended. */
    void add(RecordedCall call, Watch watch) {
        JsonObjectBuilder line = commonFields(call)
                .number("call", call.callNs())
                .number("return", call.returnNs())
                .text("outcome", "ok");
        if (holdsPuts()) {
            heldPuts.observe(watch);
        }
        HistoryJson.addWatch(line, api.judged(watch));
        write(line.toString());
        statistics.coverage().add(call.workload(), watch);
        statistics.count(call, "watch", CallResult.OutcomeKind.OK);
    }

    private static JsonObjectBuilder commonFields(RecordedCall call) {
        return new JsonObjectBuilder()
                .number("client", call.client())
                .text("member", call.member())
                .text("workload", call.workload())
                .number("intended", call.intendedNs());
    }

    private static String requestKind(EtcdRequest request) {
        return switch (request) {
            case EtcdRequest.Range _ -> "range";
            case EtcdRequest.Txn txn -> {
                boolean isPut = txn.compares().isEmpty()
                        && txn.success().size() == 1
                        && txn.failure().isEmpty()
                        && txn.success().get(0) instanceof EtcdRequest.Put;
                yield isPut ? "put" : "txn";
            }
            case EtcdRequest.Grant _, EtcdRequest.Revoke _, EtcdRequest.Compact _ -> "other";
        };
    }

    private synchronized void write(String line) {
        try {
            history.write(line);
            history.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the file lacks the puts until {@link #close}. */
    public boolean holdsPuts() {
        return api.accepted().contains(Deviation.PUT_REVISION);
    }

    /** Makes the file complete up to this operation, unless it {@link #holdsPuts}. */
    public synchronized void flush() throws IOException {
        history.flush();
    }

    @Override
    public void close() throws IOException {
        try (history) {
            waitingWatches.closeAll();
            heldPuts.release().forEach(this::write);
        }
    }
}
