package dev.binnacle.checker.reference;

import dev.binnacle.checker.reference.EtcdStore.Request;
import dev.binnacle.checker.reference.EtcdStore.Response;
import dev.binnacle.checker.reference.EtcdStore.Step;
import dev.binnacle.checker.reference.EtcdStore.StoredKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Tries every order of the requests, with the expiry of every lease at every point. */
final class EtcdReference {
    /** A request and its response, which is {@code null} if none arrived. */
    record Call(
            long call,
            long end,
            Request request,
            boolean isSerializable,
            @Nullable Response response) {}

    /** A watch from a revision with the responses that it received. */
    record WatchCall(Step range, long start, List<Delivery> deliveries) {
        List<Event> events() {
            return deliveries.stream().flatMap(each -> each.events.stream()).toList();
        }

        /** The last revision whose events must have arrived. */
        long lastDue() {
            return deliveries.stream().mapToLong(Delivery::lastDue).max().orElse(0);
        }
    }

    /** @param compacted the compaction that ended the watch, or 0 */
    record Delivery(long revision, List<Event> events, boolean isProgress, long compacted) {
        long lastDue() {
            return Math.max(
                    isProgress ? revision : 0,
                    events.stream().mapToLong(each -> each.key.mod()).max().orElse(0));
        }
    }

    /** A deleted key has the version 0. The previous key is {@code null} if it is absent or was not requested. */
    record Event(StoredKey key, boolean isCreate, @Nullable StoredKey previous) {}

    private final List<Call> calls = new ArrayList<>();
    private final List<WatchCall> watches;
    private final UnaryOperator<Response> recordedPart;
    private final Set<List<Object>> visited = new HashSet<>();

    private EtcdReference(List<Call> recorded, List<WatchCall> watches, UnaryOperator<Response> recordedPart) {
        this.recordedPart = recordedPart;
        this.watches = watches;
        for (Call call : recorded) {
            calls.add(call);
            if (call.request.f().equals("compact") && call.response != null) { // its revision is read later
                Request header = new Request("header", 0, List.of(), List.of(), List.of());
                calls.add(new Call(call.call, call.end, header, false, call.response));
            }
        }
    }

    /** @param recordedPart removes from a response what the format of the file does not have */
    static boolean isLinearizable(List<Call> calls, List<WatchCall> watches, UnaryOperator<Response> recordedPart) {
        return new EtcdReference(calls, watches, recordedPart).search(EtcdStore.EMPTY, 0);
    }

    private boolean search(EtcdStore store, int done) {
        if (!visited.add(List.of(store, done))) {
            return false;
        }
        long deadline = IntStream.range(0, calls.size())
                .filter(index -> (done >> index & 1) == 0 && calls.get(index).response != null)
                .mapToLong(index -> calls.get(index).end)
                .min()
                .orElse(Long.MAX_VALUE);
        if (deadline == Long.MAX_VALUE && watches.stream().allMatch(watch -> fits(watch, store))) {
            return true;
        }
        for (int index = 0; index < calls.size(); index++) {
            EtcdStore after = (done >> index & 1) == 0 && calls.get(index).call <= deadline
                    ? after(calls.get(index), store)
                    : null;
            if (after != null && search(after, done | 1 << index)) {
                return true;
            }
        }
        return store.leases().stream().anyMatch(lease -> search(store.expire(lease), done));
    }

    private @Nullable EtcdStore after(Call call, EtcdStore store) {
        Response seen = call.response;
        Request request = call.request;
        if (seen == null) {
            return store.apply(request).after();
        }
        if (request.f().equals("header")) {
            return seen.revision() <= store.revision() ? store : null;
        }
        if (call.isSerializable && !seen.error().equals("compacted")) { // any member answers, however far behind
            boolean fits = seen.error().equals("future")
                    ? request.number() > 1
                    : request.number() <= seen.revision()
                            && seen.revision() <= store.revision()
                            && seen.error().isEmpty()
                            && store.read(request, seen.revision()).equals(seen);
            return fits ? store : null;
        }
        EtcdStore.Transition transition = store.apply(request);
        boolean isCompaction =
                request.f().equals("compact") && transition.response().error().equals(seen.error());
        boolean fits = isCompaction
                ? transition.response().revision() <= seen.revision()
                : recordedPart.apply(transition.response()).equals(recordedPart.apply(seen));
        return fits ? transition.after() : null;
    }

    private boolean fits(WatchCall watch, EtcdStore store) {
        if (!isInOrder(watch)
                || watch.deliveries.stream()
                        .anyMatch(each -> Math.max(each.revision, each.lastDue()) > store.revision()
                                || (each.compacted != 0
                                        && !(each.compacted > watch.start
                                                && mayBeCompactedTo(calls, each.compacted))))) {
            return false;
        }
        List<StoredKey> changes = LongStream.rangeClosed(watch.start, watch.lastDue())
                .boxed()
                .flatMap(revision -> store.events(watch.range, revision).stream())
                .toList();
        return changes.size() == watch.events().size()
                && changes.stream()
                        .allMatch(change -> watch.events().stream()
                                .anyMatch(event -> reports(
                                        event,
                                        change,
                                        store.keysAt(change.mod() - 1).get(change.key()))));
    }

    static boolean mayBeCompactedTo(List<Call> calls, long revision) {
        return calls.stream()
                .anyMatch(call -> call.request.f().equals("compact")
                        && call.request.number() == revision
                        && (call.response == null || call.response.error().isEmpty()));
    }

    private static boolean reports(Event event, StoredKey change, @Nullable StoredKey before) {
        StoredKey key = event.key;
        return (key.version() == 0
                        ? change.equals(new StoredKey(key.key(), "", 0, key.mod(), 0, 0))
                        : change.equals(key) && event.isCreate == (before == null))
                && (event.previous == null || event.previous.equals(before));
    }

    /** Whether each response has only revisions after those that the earlier ones completed, in ascending order. */
    private static boolean isInOrder(WatchCall watch) {
        long complete = 0;
        long latest = 0;
        for (Delivery delivery : watch.deliveries) {
            for (Event event : delivery.events) {
                if (event.key.mod() <= complete || event.key.mod() < latest) {
                    return false;
                }
                latest = event.key.mod();
            }
            if (delivery.isProgress && delivery.revision < latest) {
                return false;
            }
            complete = Math.max(complete, delivery.lastDue());
        }
        return true;
    }
}
