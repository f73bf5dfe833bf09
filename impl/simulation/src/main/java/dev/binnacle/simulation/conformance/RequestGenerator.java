package dev.binnacle.simulation.conformance;

import static dev.binnacle.simulation.conformance.ClientSession.bytes;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws requests that use every field, mostly with values near those of the current state. A few are invalid.
 *
 * @param isOdd whether it also draws what no usual client sends, such as unknown enum values and negative revisions
 */
record RequestGenerator(ClusterModel model, SimulationRandom random, boolean isOdd) {
    static final List<String> USERS = List.of("ann", "bob");

    private static final List<String> PREFIXES = List.of("/a", "/registry/pods/default/", "/registry/pods/kube-");

    RequestGenerator(ClusterModel model, SimulationRandom random) {
        this(model, random, false);
    }

    private boolean drawsOdd(double probability) {
        return isOdd && random.nextBoolean(probability);
    }

    Caller caller() {
        List<String> tokens = List.copyOf(model.permissions().usersByToken().keySet());
        return switch (random.between(0, 11)) {
            case 0, 1, 2 -> new Caller(random.pick(USERS), "", false);
            case 3, 4 -> tokens.isEmpty() ? Caller.ROOT : new Caller("", random.pick(tokens), true);
            case 5 -> new Caller("", random.pick(List.of("", "guessed.1", "guessed.999999")), false);
            default -> Caller.ROOT;
        };
    }

    /** Some keys are the start of others. */
    ByteString key(int number) {
        return bytes(PREFIXES.get(number % PREFIXES.size()) + number / PREFIXES.size());
    }

    ByteString key() {
        if (drawsOdd(0.15)) {
            return ByteString.fromHex(random.pick(List.of("00", "ff", "2f61ff")));
        }
        return random.nextBoolean(0.005) ? ByteString.EMPTY : key(random.nextInt(model.keyCount()));
    }

    ByteString rangeEnd(double probability) {
        if (!random.nextBoolean(probability)) {
            return ByteString.EMPTY;
        }
        return random.nextBoolean(0.4) ? bytes("\0") : random.nextBoolean(0.3) ? bytes("/s") : key();
    }

    /** From before the compaction to after the newest one. */
    long revision() {
        if (drawsOdd(0.3)) {
            return random.pick(List.of(-1, 0, 1_000_000));
        }
        long newest = model.keySpace().revision();
        long oldest = Math.max(1, model.keySpace().compactRevision());
        return switch (random.between(0, 3)) {
            case 0 -> Math.max(1, oldest + random.between(-1, 1));
            case 1 -> Math.max(1, newest + random.between(-2, 1));
            default -> random.between((int) oldest, (int) newest);
        };
    }

    private long sometimes(double probability, long value) {
        return random.nextBoolean(probability) ? value : 0;
    }

    /** Mostly one that exists. */
    long lease() {
        List<Long> leases = List.copyOf(model.keySpace().ttlsByLease().keySet());
        return leases.isEmpty() || random.nextBoolean(0.15) ? random.between(1, 6) : random.pick(leases);
    }

    private ByteString value() {
        return bytes(Integer.toString(random.nextInt(30)).repeat(random.pick(List.of(0, 1, 1, 1, 1, 1, 1, 70))));
    }

    RangeRequest range() {
        RangeRequest.Builder range = RangeRequest.newBuilder()
                .setKey(random.nextBoolean(0.3) ? bytes("/") : key())
                .setRangeEnd(rangeEnd(0.8))
                .setRevision(sometimes(0.3, revision()))
                .setLimit(sometimes(0.5, random.pick(List.of(1, 2, 3, 10, 11, 30, -1))))
                .setSerializable(random.nextBoolean(0.3))
                .setKeysOnly(random.nextBoolean(0.2))
                .setCountOnly(random.nextBoolean(0.1));
        if (random.nextBoolean(0.4)) {
            range.setSortOrderValue(random.between(0, 2)).setSortTargetValue(random.between(0, 4));
        }
        if (random.nextBoolean(0.25)) {
            range.setMinModRevision(sometimes(0.4, revision()))
                    .setMaxModRevision(sometimes(0.4, revision()))
                    .setMinCreateRevision(sometimes(0.4, revision()))
                    .setMaxCreateRevision(sometimes(0.4, revision()));
        }
        if (drawsOdd(0.1)) {
            range.setSortOrderValue(random.between(-1, 3)).setSortTargetValue(random.between(3, 5));
        }
        return range.build();
    }

    PutRequest put() {
        boolean ignoresValue = random.nextBoolean(0.08);
        boolean ignoresLease = random.nextBoolean(0.08);
        boolean hasLeases = !model.keySpace().ttlsByLease().isEmpty();
        return PutRequest.newBuilder()
                .setKey(key())
                .setValue(ignoresValue && random.nextBoolean(0.8) ? ByteString.EMPTY : value())
                .setLease(sometimes(hasLeases ? 0.3 : 0.02, lease()))
                .setPrevKv(random.nextBoolean(0.5))
                .setIgnoreValue(ignoresValue)
                .setIgnoreLease(ignoresLease)
                .build();
    }

    DeleteRangeRequest delete() {
        return DeleteRangeRequest.newBuilder()
                .setKey(key())
                .setRangeEnd(rangeEnd(0.25))
                .setPrevKv(random.nextBoolean(0.5))
                .build();
    }

    TxnRequest txn(int depth) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int count = random.between(0, 2); count > 0; count--) {
            txn.addCompare(compare());
        }
        boolean isReadOnly = random.nextBoolean(0.25);
        return txn.addAllSuccess(branch(depth, isReadOnly))
                .addAllFailure(branch(depth, isReadOnly))
                .build();
    }

    private List<RequestOp> branch(int depth, boolean isReadOnly) {
        List<RequestOp> steps = new ArrayList<>();
        for (int count = random.between(0, 3); count > 0; count--) {
            RequestOp.Builder step = RequestOp.newBuilder();
            switch (isReadOnly ? 0 : random.between(0, 3)) {
                case 0 -> step.setRequestRange(range());
                case 1 -> step.setRequestDeleteRange(delete());
                default -> step.setRequestPut(put());
            }
            steps.add(drawsOdd(0.01) ? RequestOp.getDefaultInstance() : step.build());
        }
        for (boolean nests = depth > 0 && random.nextBoolean(0.3); nests; nests = drawsOdd(0.3)) {
            steps.add(
                    random.between(0, steps.size()),
                    RequestOp.newBuilder().setRequestTxn(txn(depth - 1)).build());
        }
        return steps;
    }

    private Compare compare() {
        ByteString key = key();
        KeyValue now = model.keySpace().get(key).orElse(KeyValue.getDefaultInstance());
        int offset = random.pick(List.of(-1, 0, 0, 1));
        Compare.Builder compare = Compare.newBuilder()
                .setKey(key)
                .setRangeEnd(rangeEnd(0.25))
                .setResultValue(random.between(0, 3))
                .setTargetValue(random.between(0, 4));
        switch (compare.getTarget()) {
            case VERSION -> compare.setVersion(now.getVersion() + offset);
            case CREATE -> compare.setCreateRevision(now.getCreateRevision() + offset);
            case MOD -> compare.setModRevision(now.getModRevision() + offset);
            case LEASE -> compare.setLease(now.getLease() + offset);
            default -> compare.setValue(offset == 0 ? now.getValue() : value());
        }
        if (drawsOdd(0.2)) {
            compare.setResultValue(random.between(0, 4)).setTargetValue(random.between(0, 5));
        }
        return compare.build();
    }

    /** Puts of different keys, up to one more than a transaction may have. */
    TxnRequest manyPuts() {
        int countMax = RequestRules.STEP_COUNT_MAX;
        int count = Math.min(model.keyCount(), random.pick(List.of(20, 50, 100, countMax, countMax + 1)));
        int first = random.nextInt(model.keyCount());
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(key((first + i) % model.keyCount()))
                            .setValue(value())));
        }
        return txn.build();
    }
}
