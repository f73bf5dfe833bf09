package dev.binnacle.checker.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.reference.EtcdReference.Call;
import dev.binnacle.checker.reference.EtcdReference.WatchCall;
import dev.binnacle.checker.reference.EtcdStore.Response;
import dev.binnacle.checker.reference.EtcdStore.Result;
import dev.binnacle.checker.reference.EtcdStore.Step;
import dev.binnacle.checker.reference.EtcdStore.StoredKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a history of etcd has, and the states to which its writes lead with the writers that an explanation assumes. */
record EtcdFacts(RandomEtcdHistory history, List<String> sentences) {
    static final String OTHER_WRITERS = "  and others for earlier revisions";

    private static final Set<Long> LEASES = Set.of(1L, 2L, 3L, 4L, 5L, 6L);

    boolean isValid() {
        return EtcdReference.isLinearizable(history.calls, history.watches, UnaryOperator.identity());
    }

    /** Returns the request that a place of a sentence names, and fails if it is described wrongly. */
    Call call(SentenceForms.Parts parts, int place) {
        Call call = history.calls.get(parts.record(place));
        assertThat(parts.text(place)).isEqualTo(EtcdTexts.of(call, parts.record(place)));
        return call;
    }

    /** Returns the watch that the first place of a sentence names, and fails if it is described wrongly. */
    WatchCall watch(SentenceForms.Parts parts) {
        WatchCall watch = history.watches.get(parts.record(0) - history.calls.size());
        assertThat(parts.text(0)).isEqualTo(EtcdTexts.of(watch, parts.record(0)));
        return watch;
    }

    Stream<Call> calls() {
        return history.calls.stream();
    }

    /** Returns the requests that succeeded or may have. */
    Stream<Call> possible(String f) {
        return calls().filter(
                        call -> call.request().f().equals(f) && error(call).isEmpty());
    }

    static String error(Call call) {
        Response response = call.response();
        return response == null ? "" : response.error();
    }

    /** Returns the revision in the response; 0 unless the request succeeded. */
    static long revision(Call call) {
        Response response = call.response();
        return response == null ? 0 : response.revision();
    }

    /** Returns the revision whose keys a read shows. */
    static long readRevision(Call call) {
        return call.request().f().equals("range") && call.request().number() > 0
                ? call.request().number()
                : revision(call);
    }

    static List<Step> stepsTaken(Call call) {
        Response response = call.response();
        return response == null || revision(call) == 0 || !call.request().f().equals("txn")
                ? List.of()
                : response.succeeded()
                        ? call.request().success()
                        : call.request().failure();
    }

    /** Whether the response says that the request created its revision. */
    static boolean isWrite(Call call) {
        List<Step> steps = stepsTaken(call);
        List<Result> results = results(call);
        return IntStream.range(0, steps.size())
                .anyMatch(index -> steps.get(index).f().equals("put")
                        || (steps.get(index).f().equals("delete")
                                && index < results.size()
                                && results.get(index).deleted() > 0));
    }

    private static List<Result> results(Call call) {
        Response response = call.response();
        return response == null ? List.of() : response.results();
    }

    static Stream<StoredKey> keys(Call call) {
        return results(call).stream().flatMap(result -> result.keys().stream());
    }

    /** Returns the keys in all responses and events. */
    Stream<StoredKey> shownKeys() {
        return Stream.concat(
                calls().flatMap(EtcdFacts::keys),
                history.watches.stream()
                        .flatMap(watch -> watch.events().stream())
                        .flatMap(event -> Stream.concat(Stream.of(event.key()), Stream.ofNullable(event.previous()))));
    }

    long lastRevision() {
        return LongStream.concat(
                        calls().mapToLong(EtcdFacts::revision),
                        history.watches.stream()
                                .flatMap(watch -> watch.deliveries().stream())
                                .mapToLong(each -> Math.max(each.revision(), each.lastDue())))
                .reduce(1, Math::max);
    }

    Optional<Call> claimedWriter(long revision) {
        return calls().filter(call -> isWrite(call) && revision(call) == revision)
                .findFirst();
    }

    /**
     * Returns the stores that the writers up to a revision can leave. There is none if the explanation does not say
     * which writer it assumes for a revision that no write claims.
     */
    Stream<EtcdStore> replays(long revision) {
        if (revision <= 1) {
            return Stream.of(EtcdStore.EMPTY);
        }
        Optional<Call> claimed = claimedWriter(revision);
        return replays(revision - 1)
                .map(EtcdFacts::withAllLeases)
                .flatMap(store -> claimed.isPresent()
                        ? Stream.of(store.apply(claimed.get().request()).after())
                        : afterAssumedWriter(store))
                .filter(store -> store.revision() == revision)
                .distinct();
    }

    /** Whether the lease of a put exists is a question of the order, and not of the replay. */
    static EtcdStore withAllLeases(EtcdStore store) {
        return new EtcdStore(store.revisions(), LEASES, -1);
    }

    private Stream<EtcdStore> afterAssumedWriter(EtcdStore store) {
        Map<String, EtcdStore> byWriter = new HashMap<>();
        LEASES.forEach(lease -> byWriter.put("the expiry of lease " + lease, store.expire(lease)));
        for (int index = 0; index < history.calls.size(); index++) {
            Call call = history.calls.get(index);
            if (call.response() == null
                    || (call.request().f().equals("revoke") && revision(call) == store.revision() + 1)) {
                byWriter.put(
                        EtcdTexts.of(call, index), store.apply(call.request()).after());
            }
        }
        String prefix = "  revision " + (store.revision() + 1) + ": ";
        boolean isAny =
                sentences.contains(OTHER_WRITERS) && sentences.stream().noneMatch(each -> each.startsWith(prefix));
        return byWriter.entrySet().stream()
                .filter(each -> isAny || sentences.contains(prefix + each.getKey()))
                .map(Map.Entry::getValue);
    }

    /** Whether the key before and after a revision satisfies the condition; it is {@code null} where it is absent. */
    boolean hasChange(String key, long revision, BiPredicate<@Nullable StoredKey, @Nullable StoredKey> condition) {
        return replays(revision)
                .anyMatch(store -> condition.test(
                        store.keysAt(Math.max(1, revision - 1)).get(key),
                        store.keysAt(revision).get(key)));
    }
}
