package dev.binnacle.harness;

import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.checker.broker.Promise;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The clients of a log. What it remembers only tells the drain how long to wait; the verdict is that of the file. */
final class LogDriver<C> implements Workload.Driver<C> {
    private static final long NO_OFFSET = -1;

    /** One of so many fetches goes back, by at most so many offsets, to see whether the log has changed there. */
    private static final int FETCHES_PER_REWIND = 10;

    private static final int REWIND_MAX = 20;

    private final Plan<C> plan;
    private final Promise promise;
    private final Workload.Append<C> append;
    private final Workload.Fetch<C> fetch;
    private final Drain drain;
    private final Map<Node, Long> positions = new ConcurrentHashMap<>(); // which the clients of a node share
    private final Set<Map.Entry<Long, String>> known = ConcurrentHashMap.newKeySet();
    private volatile Map.Entry<Long, String> lastSent = Map.entry(NO_OFFSET, "");

    LogDriver(Plan<C> plan, Promise promise, Workload.Append<C> append, Workload.Fetch<C> fetch) {
        this.plan = plan;
        this.promise = promise;
        this.append = append;
        this.fetch = fetch;
        this.drain = new Drain(plan.recoveryTimeout);
    }

    @Override
    public void produce(C client, Recorder op) throws Exception {
        String message = Long.toString(op.unique());
        long offset = op.call(Brokers.SEND, message, _ -> Math.max(NO_OFFSET, append.append(client, message)));
        Map.Entry<Long, String> entry = Map.entry(offset, message);
        known.add(entry);
        lastSent = entry;
    }

    @Override
    public void consume(C client, Recorder op) throws Exception {
        long rewind = op.random().nextInt(FETCHES_PER_REWIND) == 0 ? op.random().nextInt(REWIND_MAX) : 0;
        long from = Math.max(0, positions.getOrDefault(op.node(), 0L) - rewind);
        List<Map.Entry<Long, String>> entries = fetch(client, op, from);
        known.addAll(entries);
        positions.merge(op.node(), after(entries, from), Math::max);
    }

    /** Each attempt begins at the first offset, so that one session of the history has the whole log. */
    @Override
    public void drain(C client, Recorder op) throws Exception {
        Reading reading = new Reading();
        drain.run(op, () -> reading.goOn(client, op), reading::waitForMore);
    }

    private List<Map.Entry<Long, String>> fetch(C client, Recorder op, long from) throws Exception {
        List<List<Object>> pairs = op.call(
                Brokers.FETCH,
                from,
                _ -> fetch.fetch(client, from).stream()
                        .map(entry -> List.<Object>of(entry.getKey(), String.valueOf(entry.getValue())))
                        .toList());
        return pairs.stream()
                .map(pair -> Map.entry((Long) pair.getFirst(), (String) pair.getLast()))
                .toList();
    }

    private static long after(List<Map.Entry<Long, String>> entries, long from) {
        return entries.stream().mapToLong(entry -> entry.getKey() + 1).reduce(from, Math::max);
    }

    @Override
    public String explainWait() {
        return drain.explainWait();
    }

    @Override
    public Map<String, Object> header() {
        return Map.of("model", Brokers.LOG, "consistency", promise.name());
    }

    @Override
    public Map<String, Object> facts() {
        return Map.of(Brokers.NODES, plan.nodes.count());
    }

    /** How far the drain of one node has come. */
    private final class Reading {
        private final Set<Map.Entry<Long, String>> awaited = new HashSet<>(known);
        private long position;

        Drain.Yield goOn(C client, Recorder op) throws Exception {
            long from = position;
            int awaitedBefore = awaited.size();
            List<Map.Entry<Long, String>> entries = fetch(client, op, from);
            for (Map.Entry<Long, String> entry : entries) {
                awaited.remove(entry);
                awaited.remove(Map.entry(NO_OFFSET, entry.getValue()));
            }
            position = after(entries, from);
            if (position == from) {
                return Drain.Yield.NOTHING;
            }
            return awaited.size() < awaitedBefore ? Drain.Yield.AWAITED : Drain.Yield.OTHERS;
        }

        /** The last message is a probe: until it has come, the node may still be catching up. */
        Duration waitForMore() {
            if (awaited.isEmpty()) {
                return drain.waitIfComplete();
            }
            return promise.forbidsLoss() && awaited.contains(lastSent)
                    ? drain.longestWait()
                    : drain.waitIfMissing(Duration.ZERO);
        }
    }
}
