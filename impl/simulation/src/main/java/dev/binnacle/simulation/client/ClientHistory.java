package dev.binnacle.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.revisions.EtcdFinding;
import dev.binnacle.checker.revisions.RevisionChecker;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.scenario.ClusterAge;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.translation.ProtoReader;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The history of one run as its clients saw it. The linearizability checker, which shares no code with the store,
 * checks it.
 */
final class ClientHistory {
    private static final Pattern INTERVAL = Pattern.compile("\\((\\d+)(?: to (\\d+))? ns");

    private final HistoryBuilder builder = new HistoryBuilder();
    private final Map<Long, EtcdRequest> unanswered = new TreeMap<>();
    private final RevisionShift shift;
    private final SimulationContext context;
    private final List<Long> timesMs = new ArrayList<>(List.of(0L)); // by instant
    private final Map<Long, Integer> clients = new HashMap<>(); // by the instant of the call

    /** For the checker, the key with which an aged cluster starts is its first write. */
    ClientHistory(ClusterAge age, SimulationContext context) {
        this.context = context;
        this.shift = new RevisionShift(Math.max(0, age.revision() - 2));
    }

    /** The next point in time. No two are equal, so that the real-time order of events is always defined. */
    private long nextInstant() {
        timesMs.add(context.events().nowMs());
        return timesMs.size() - 1L;
    }

    /** Returns the time of the next call, whose client has the same number in a violation and on the page. */
    long begin(Object request) {
        long instant = nextInstant();
        clients.put(instant, context.timeline().announceCall(request));
        return instant;
    }

    /** Returns the time of the call, which identifies it. */
    long invoke(EtcdRequest request) {
        long instant = begin(request);
        unanswered.put(instant, request);
        return instant;
    }

    /** @param response null if the call has failed */
    void complete(long invokedAt, @Nullable EtcdResponse response, Status status) {
        context.timeline().withdrawCall();
        EtcdRequest request = Objects.requireNonNull(unanswered.get(invokedAt));
        EtcdResponse result = response == null ? ProtoReader.refusal(status).orElse(null) : response;
        if (result != null) {
            add(invokedAt, new Shape("etcd", Nil.NIL, shift.of(request), shift.of(result), Outcome.OK));
        }
        if (result != null || Calls.isRefusal(status)) {
            unanswered.remove(invokedAt);
        }
    }

    void addWatch(long invokedAt, Watch watch) {
        add(invokedAt, new Shape("watch", Nil.NIL, shift.of(watch), Nil.NIL, Outcome.OK));
    }

    private void add(long invokedAt, Shape shape) {
        builder.addDistinct(clients.getOrDefault(invokedAt, 0), invokedAt, nextInstant(), shape);
    }

    private void addUnanswered(long invokedAt, EtcdRequest request) {
        if (!(request instanceof EtcdRequest.Range)) {
            add(invokedAt, new Shape("etcd", Nil.NIL, shift.of(request), Nil.NIL, Outcome.UNKNOWN));
        }
    }

    /**
     * Linearizable: there is an order of all requests that respects real time and explains every response and every
     * watch. A watch of all changes tells the checker what became of the requests without a response.
     */
    void check(ReplicatedState state) {
        unanswered.forEach(this::addUnanswered);
        // The members compact by themselves, and the services for locks and elections write keys. An aged cluster
        // starts with a key.
        state.compactions().forEach(revision -> addUnanswered(0, new EtcdRequest.Compact(revision)));
        SortedMap<Long, List<Watch.Event>> changes = new TreeMap<>();
        for (MvccKeyValue record : state.records()) {
            var key = new dev.binnacle.checker.etcd.KeyValue(
                    new String(record.key(), UTF_8),
                    new String(record.value(), UTF_8),
                    record.createRevision(),
                    record.modRevision(),
                    record.version(),
                    record.lease());
            changes.computeIfAbsent(key.mod(), revision -> new ArrayList<>())
                    .add(new Watch.Event(key.version() > 0, key, null, null));
            if (key.key().startsWith(LockClient.PREFIX) || key.mod() == state.firstRevision()) {
                addUnanswered(
                        0,
                        EtcdRequest.single(
                                key.version() > 0
                                        ? new EtcdRequest.Put(key.key(), key.value(), key.lease())
                                        : new EtcdRequest.Delete(key.key(), EtcdRequest.SINGLE)));
            }
        }
        List<Watch.Response> responses = new ArrayList<>();
        changes.forEach((revision, events) -> responses.add(new Watch.Response(revision, events, false, 0)));
        addWatch(0, new Watch("\0", "\0", state.firstRevision(), false, responses));
        History history = builder.build(
                HistorySource.of("simulation", "simulation").withModel("etcd").withClock(true));
        EtcdFinding finding = RevisionChecker.check(history).finding();
        if (finding.verdict() != Verdict.LINEARIZABLE) {
            throw new InvariantViolation("Linearizable", withVirtualTimes(String.join(" ", finding.sentences())));
        }
    }

    /** The checker takes the instants for nanoseconds. */
    private String withVirtualTimes(String text) {
        return INTERVAL.matcher(text)
                .replaceAll(interval -> "(" + timesMs.get(Integer.parseInt(interval.group(1)))
                        + (interval.group(2) == null ? "" : " to " + timesMs.get(Integer.parseInt(interval.group(2))))
                        + " ms");
    }
}
