package dev.binnacle.etcd.differential;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/**
 * Random requests: mostly valid, on few keys so that they interact, with every kind of error now and then. jqwik's edge
 * cases are disabled: combined over so many fields they would be millions, and the frequencies here already include the
 * relevant ones.
 */
final class ApiStepArbitraries {
    private static final int STEPS_MAX = 60;
    private static final int REVISIONS = 40;
    private static final long LONG_TTL = 100_000;
    private static final int OPS_MAX = 4;
    private static final int TXN_DEPTH = 2;

    private ApiStepArbitraries() {}

    /** Runs of steps. Each run starts with an empty key space. */
    static Arbitrary<List<ApiStep>> runs() {
        return step().list().ofMinSize(1).ofMaxSize(STEPS_MAX).withoutEdgeCases();
    }

    private static Arbitrary<ApiStep> step() {
        return Arbitraries.frequencyOf(
                        Tuple.of(20, puts().map(ApiStep.Put::new)),
                        Tuple.of(14, ranges().map(ApiStep.Range::new)),
                        Tuple.of(4, ranges().map(ApiStepArbitraries::streamed)),
                        Tuple.of(8, deletes().map(ApiStep.DeleteRange::new)),
                        Tuple.of(20, txns(TXN_DEPTH).map(ApiStep.Txn::new)),
                        Tuple.of(3, compactions().map(ApiStep.Compact::new)),
                        Tuple.of(
                                3,
                                revisions()
                                        .map(revision -> new ApiStep.HashKv(HashKVRequest.newBuilder()
                                                .setRevision(revision)
                                                .build()))),
                        Tuple.of(12, leaseSteps()),
                        Tuple.of(4, watches()),
                        Tuple.of(
                                2,
                                Combinators.combine(
                                                Arbitraries.integers().between(0, 3),
                                                Arbitraries.longs().between(0, 3))
                                        .as(ApiStep.CancelWatch::new)),
                        Tuple.of(4, Arbitraries.just(new ApiStep.Listen())))
                .withoutEdgeCases();
    }

    private static Arbitrary<ByteString> keys() {
        return Arbitraries.frequencyOf(
                        Tuple.of(
                                30,
                                Arbitraries.of("a", "aa", "ab", "b", "c", "d").map(ByteString::copyFromUtf8)),
                        Tuple.of(
                                2,
                                Arbitraries.of(new byte[] {0}, new byte[] {-1}, new byte[] {'a', -1})
                                        .map(ByteString::copyFrom)),
                        Tuple.of(1, Arbitraries.just(ByteString.EMPTY)))
                .withoutEdgeCases();
    }

    private static Arbitrary<ByteString> ends() {
        return Arbitraries.frequencyOf(
                        Tuple.of(4, Arbitraries.just(ByteString.EMPTY)),
                        Tuple.of(2, Arbitraries.just(ComparedServer.ALL)),
                        Tuple.of(3, Arbitraries.of("b", "c", "z").map(ByteString::copyFromUtf8)),
                        Tuple.of(1, keys()))
                .withoutEdgeCases();
    }

    private static Arbitrary<ByteString> values() {
        return Arbitraries.of("", "1", "2", "33").map(ByteString::copyFromUtf8).withoutEdgeCases();
    }

    private static Arbitrary<Boolean> rarely() {
        return Arbitraries.frequency(Tuple.of(8, false), Tuple.of(1, true)).withoutEdgeCases();
    }

    /** Revisions relative to the start of the run. 0 is the current revision; some are in the future. */
    private static Arbitrary<Long> revisions() {
        return Arbitraries.frequencyOf(
                        Tuple.of(3, Arbitraries.just(0L)),
                        Tuple.of(6, Arbitraries.longs().between(1, REVISIONS)),
                        Tuple.of(1, Arbitraries.of(-1L, 1_000_000L)))
                .withoutEdgeCases();
    }

    private static Arbitrary<Long> bounds() {
        return Arbitraries.frequencyOf(
                        Tuple.of(12, Arbitraries.just(0L)),
                        Tuple.of(1, Arbitraries.longs().between(1, REVISIONS)))
                .withoutEdgeCases();
    }

    private static Arbitrary<Long> leaseIds() {
        return Arbitraries.frequencyOf(
                        Tuple.of(3, Arbitraries.just(0L)),
                        Tuple.of(2, Arbitraries.longs().between(1, 3)))
                .withoutEdgeCases();
    }

    private static Arbitrary<PutRequest> puts() {
        return Combinators.combine(keys(), values(), leaseIds(), rarely(), rarely(), rarely())
                .as((key, value, lease, wantsPrevious, ignoresValue, ignoresLease) -> PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(value)
                        .setLease(lease)
                        .setPrevKv(wantsPrevious)
                        .setIgnoreValue(ignoresValue)
                        .setIgnoreLease(ignoresLease)
                        .build())
                .withoutEdgeCases();
    }

    private static Arbitrary<DeleteRangeRequest> deletes() {
        return Combinators.combine(keys(), ends(), rarely())
                .as((key, end, wantsPrevious) -> DeleteRangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setPrevKv(wantsPrevious)
                        .build())
                .withoutEdgeCases();
    }

    private static Arbitrary<RangeRequest> ranges() {
        Arbitrary<RangeRequest.Builder> plain = Combinators.combine(
                        keys(), ends(), Arbitraries.of(0L, 0L, 1L, 2L, 3L, -1L), revisions(), rarely(), rarely())
                .as((key, end, limit, revision, keysOnly, countOnly) -> RangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setLimit(limit)
                        .setRevision(revision)
                        .setKeysOnly(keysOnly)
                        .setCountOnly(countOnly));
        Arbitrary<RangeRequest.Builder> bounded = Combinators.combine(plain, bounds(), bounds(), bounds(), bounds())
                .as((range, modMin, modMax, createMin, createMax) -> range.clone()
                        .setMinModRevision(modMin)
                        .setMaxModRevision(modMax)
                        .setMinCreateRevision(createMin)
                        .setMaxCreateRevision(createMax));
        return Combinators.combine(bounded, sorts(), Arbitraries.of(true, false))
                .as((range, sort, isSerializable) -> sorted(range.clone(), sort.get1(), sort.get2())
                        .setSerializable(isSerializable)
                        .build())
                .withoutEdgeCases();
    }

    /** Sort order and target, now and then with invalid numbers. */
    private static Arbitrary<Tuple.Tuple2<Integer, Integer>> sorts() {
        return Arbitraries.frequencyOf(
                        Tuple.of(8, Arbitraries.just(Tuple.of(0, 0))),
                        Tuple.of(
                                4,
                                Combinators.combine(
                                                Arbitraries.integers().between(0, 2),
                                                Arbitraries.integers().between(0, 4))
                                        .as(Tuple::of)),
                        Tuple.of(1, Arbitraries.of(Tuple.of(3, 0), Tuple.of(0, 5), Tuple.of(-1, 1))))
                .withoutEdgeCases();
    }

    /**
     * Removes the limit and the keys-only flag from sorted ranges: the order of keys with equal sort values is
     * unspecified, and so is which of them a limit returns.
     */
    private static RangeRequest.Builder sorted(RangeRequest.Builder range, int order, int target) {
        range.setSortOrderValue(order).setSortTargetValue(target);
        return target == 0 ? range : range.setLimit(0).setKeysOnly(false);
    }

    /**
     * Sets the sort target to KEY if there is no sort order: with another target, etcd 3.7.1 repeats some keys and
     * omits others.
     */
    private static ApiStep streamed(RangeRequest range) {
        boolean isUnordered = range.getSortOrderValue() == 0;
        return new ApiStep.RangeStream(
                isUnordered ? range.toBuilder().setSortTargetValue(0).build() : range);
    }

    private static Arbitrary<TxnRequest> txns(int depth) {
        return Combinators.combine(
                        compares().list().ofMaxSize(2),
                        operations(depth).list().ofMaxSize(OPS_MAX),
                        operations(depth).list().ofMaxSize(OPS_MAX))
                .as((compares, success, failure) -> TxnRequest.newBuilder()
                        .addAllCompare(compares)
                        .addAllSuccess(safeForEtcd(success, depth < TXN_DEPTH))
                        .addAllFailure(safeForEtcd(failure, depth < TXN_DEPTH))
                        .build())
                .withoutEdgeCases();
    }

    /**
     * Clears ignore_value and ignore_lease of the puts that may follow a delete of their key, because etcd 3.7.1 then
     * panics, and again at each restart. Its check for duplicate keys misses such a put in a nested transaction, and
     * after a delete whose range has no end.
     */
    private static List<RequestOp> safeForEtcd(List<RequestOp> operations, boolean isNested) {
        List<RequestOp> safe = new ArrayList<>();
        boolean mayFollowDelete = isNested;
        for (RequestOp operation : operations) {
            RequestOp.Builder copy = operation.toBuilder();
            if (mayFollowDelete && operation.hasRequestPut()) {
                copy.getRequestPutBuilder().setIgnoreValue(false).setIgnoreLease(false);
            }
            safe.add(copy.build());
            mayFollowDelete |= operation.hasRequestTxn()
                    || operation.getRequestDeleteRange().getRangeEnd().equals(ComparedServer.ALL);
        }
        return safe;
    }

    private static Arbitrary<RequestOp> operations(int depth) {
        Arbitrary<RequestOp> puts =
                puts().map(put -> RequestOp.newBuilder().setRequestPut(put).build());
        Arbitrary<RequestOp> ranges = ranges().map(range -> RequestOp.newBuilder()
                .setRequestRange(sorted(range.toBuilder(), 0, 0))
                .build());
        Arbitrary<RequestOp> deletes = deletes()
                .map(delete ->
                        RequestOp.newBuilder().setRequestDeleteRange(delete).build());
        Arbitrary<RequestOp> others = depth == 0
                ? Arbitraries.just(RequestOp.getDefaultInstance())
                : Arbitraries.lazy(() -> txns(depth - 1))
                        .map(txn -> RequestOp.newBuilder().setRequestTxn(txn).build());
        return Arbitraries.frequencyOf(
                        Tuple.of(30, puts),
                        Tuple.of(20, ranges),
                        Tuple.of(10, deletes),
                        Tuple.of(depth == 0 ? 1 : 6, others))
                .withoutEdgeCases();
    }

    private static Arbitrary<Compare> compares() {
        Arbitrary<Compare.Builder> unions = Arbitraries.oneOf(
                Arbitraries.longs()
                        .between(0, 3)
                        .map(number -> Compare.newBuilder().setVersion(number)),
                revisions().map(revision -> Compare.newBuilder().setModRevision(revision)),
                revisions().map(revision -> Compare.newBuilder().setCreateRevision(revision)),
                leaseIds().map(lease -> Compare.newBuilder().setLease(lease)),
                values().map(value -> Compare.newBuilder().setValue(value)));
        return Combinators.combine(
                        unions,
                        keys(),
                        ends(),
                        Arbitraries.frequencyOf(
                                Tuple.of(20, Arbitraries.integers().between(0, 3)), Tuple.of(1, Arbitraries.just(7))),
                        Arbitraries.frequencyOf(
                                Tuple.of(20, Arbitraries.just(-1)),
                                Tuple.of(2, Arbitraries.integers().between(0, 5))))
                .as((union, key, end, relation, otherTarget) -> union.clone()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setResultValue(relation)
                        .setTargetValue(otherTarget >= 0 ? otherTarget : targetOf(union))
                        .build())
                .withoutEdgeCases();
    }

    private static int targetOf(Compare.Builder union) {
        return switch (union.getTargetUnionCase()) {
            case VERSION -> Compare.CompareTarget.VERSION_VALUE;
            case CREATE_REVISION -> Compare.CompareTarget.CREATE_VALUE;
            case MOD_REVISION -> Compare.CompareTarget.MOD_VALUE;
            case VALUE -> Compare.CompareTarget.VALUE_VALUE;
            case LEASE -> Compare.CompareTarget.LEASE_VALUE;
            case TARGETUNION_NOT_SET -> 0;
        };
    }

    /** Physical compactions, so that the result does not depend on timing. */
    private static Arbitrary<CompactionRequest> compactions() {
        return revisions()
                .map(revision -> CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build())
                .withoutEdgeCases();
    }

    private static Arbitrary<ApiStep> leaseSteps() {
        Arbitrary<Long> ids = Arbitraries.longs().between(1, 4);
        Arbitrary<Long> ttls = Arbitraries.of(LONG_TTL, LONG_TTL + 1, 9_000_000_000L, 9_000_000_001L);
        return Arbitraries.<ApiStep>frequencyOf(
                        Tuple.of(
                                6,
                                Combinators.combine(ids, ttls)
                                        .as((id, ttl) -> new ApiStep.LeaseGrant(LeaseGrantRequest.newBuilder()
                                                .setID(id)
                                                .setTTL(ttl)
                                                .build()))),
                        Tuple.of(
                                2,
                                ids.map(id -> new ApiStep.LeaseRevoke(LeaseRevokeRequest.newBuilder()
                                        .setID(id)
                                        .build()))),
                        Tuple.of(
                                2,
                                Combinators.combine(ids, Arbitraries.of(true, false))
                                        .as((id, wantsKeys) ->
                                                new ApiStep.LeaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                                        .setID(id)
                                                        .setKeys(wantsKeys)
                                                        .build()))),
                        Tuple.of(
                                1,
                                ids.map(id -> new ApiStep.KeepAlive(LeaseKeepAliveRequest.newBuilder()
                                        .setID(id)
                                        .build()))),
                        Tuple.of(1, Arbitraries.just(new ApiStep.Leases())))
                .withoutEdgeCases();
    }

    /** All watches of a stream have the same start revision; see {@link WatchTranscript#awaitProgress}. */
    private static Arbitrary<ApiStep> watches() {
        Arbitrary<WatchCreateRequest.Builder> creates = Combinators.combine(
                        keys(),
                        ends(),
                        rarely(),
                        Arbitraries.longs().between(0, 2),
                        Arbitraries.of(WatchCreateRequest.FilterType.NOPUT, WatchCreateRequest.FilterType.NODELETE)
                                .list()
                                .ofMaxSize(1),
                        rarely())
                .as((key, end, wantsPrevious, id, filters, inFragments) -> WatchCreateRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setPrevKv(wantsPrevious)
                        .setWatchId(id)
                        .addAllFilters(filters)
                        .setFragment(inFragments));
        return Combinators.combine(creates.list().ofMinSize(1).ofMaxSize(3), revisions())
                .<ApiStep>as((all, start) -> new ApiStep.Watch(all.stream()
                        .map(create -> create.clone().setStartRevision(start).build())
                        .toList()))
                .withoutEdgeCases();
    }
}
