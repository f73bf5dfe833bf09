package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Delete;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A history as etcd requests and responses. The properties that every pass needs are in arrays: with a million
 * operations, a pass would spend most of its time on loading the request and response objects.
 */
final class EtcdOperations {
    /** The kind of an operation, by its request and response. */
    enum OperationKind {
        /** No response, or a watch. */
        NO_RESPONSE,
        /** The response is an error. */
        ERROR,
        READ,
        /** A read whose response may come from an old state. */
        SERIALIZABLE_READ,
        /** A transaction that created a revision. */
        WRITE,
        /** A transaction that changed nothing. */
        NO_OP_WRITE,
        REVOKE,
        /** A grant or a compaction. */
        OTHER
    }

    private final History history;
    private final InitialState initial;
    private final Budget budget;
    private final @Nullable EtcdRequest[] requests; // by operation, like the following arrays
    private final @Nullable EtcdResponse[] responses;
    private final OperationKind[] kinds;
    private final long[] revisions; // 0 without a response or with an error
    private final long[] stateRevisions;
    private final @Nullable String[] singlePutKeys;
    private final boolean[] isInformative;
    private final Set<Long> leases = new HashSet<>(); // in all puts
    private final Set<String> leasedKeys = new HashSet<>();
    private final Set<String> keysWithComparedValue = new HashSet<>();
    private int[] others = new int[16];
    private int otherCount;
    private boolean comparesAllValues;
    private boolean hasUnplacedReads;

    EtcdOperations(History history, Budget budget) {
        this.budget = budget;
        this.initial = InitialState.of(history);
        for (KeyValue key : initial.keys()) {
            if (key.lease() != 0) {
                leases.add(key.lease());
                leasedKeys.add(key.key());
            }
        }
        this.history = history;
        this.requests = new @Nullable EtcdRequest[history.size()];
        this.responses = new @Nullable EtcdResponse[history.size()];
        this.kinds = new OperationKind[history.size()];
        this.revisions = new long[history.size()];
        this.stateRevisions = new long[history.size()];
        this.singlePutKeys = new @Nullable String[history.size()];
        this.isInformative = new boolean[history.size()];
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            EtcdRequest request = shape.argument() instanceof EtcdRequest each ? each : null;
            EtcdResponse response =
                    shape.result() instanceof EtcdResponse each && !(request != null && initial.hides(request, each))
                            ? each
                            : null;
            requests[operation] = request;
            responses[operation] = response;
            kinds[operation] = kind(request, response);
            revisions[operation] =
                    response == null || !response.error().isEmpty() ? 0 : Math.max(0, response.revision());
            stateRevisions[operation] =
                    request instanceof Range range && range.at() > 0 ? range.at() : revisions[operation];
            hasUnplacedReads |= isUnplaced(operation);
            comparesAllValues |=
                    request instanceof Range range && range.selection().sortTarget() == EtcdRequest.Target.VALUE;
            switch (kinds[operation]) {
                case READ, SERIALIZABLE_READ -> isInformative[operation] = true;
                case WRITE, NO_OP_WRITE -> {}
                default -> addOther(operation);
            }
            if (request instanceof Txn txn) {
                classifyTransaction(operation, txn, response);
            }
        }
        others = Arrays.copyOf(others, otherCount);
    }

    private static OperationKind kind(@Nullable EtcdRequest request, @Nullable EtcdResponse response) {
        if (response == null) {
            return OperationKind.NO_RESPONSE;
        }
        if (!response.error().isEmpty()) {
            return OperationKind.ERROR;
        }
        if (request instanceof Range range) {
            return range.isSerializable() ? OperationKind.SERIALIZABLE_READ : OperationKind.READ;
        }
        if (request instanceof Txn txn) {
            return madeRevision(txn, response)
                    ? OperationKind.WRITE
                    : txn.isSerializable() ? OperationKind.SERIALIZABLE_READ : OperationKind.NO_OP_WRITE;
        }
        return request instanceof EtcdRequest.Revoke ? OperationKind.REVOKE : OperationKind.OTHER;
    }

    private void addOther(int operation) {
        if (otherCount == others.length) {
            others = Arrays.copyOf(others, 2 * otherCount);
        }
        others[otherCount++] = operation;
    }

    private void classifyTransaction(int operation, Txn txn, @Nullable EtcdResponse response) {
        for (EtcdRequest.Compare compare : txn.compares()) {
            if (compare.target() == EtcdRequest.Target.VALUE) {
                keysWithComparedValue.add(compare.key());
                comparesAllValues |= !compare.end().equals(EtcdRequest.SINGLE);
            }
        }
        indexSteps(txn.success());
        indexSteps(txn.failure());
        if (response == null || kinds[operation] == OperationKind.ERROR) {
            return;
        }
        List<Step> steps = response.succeeded() ? txn.success() : txn.failure();
        boolean isSingleStep = txn.success().size() + txn.failure().size() == 1;
        if (isSingleStep && !steps.isEmpty() && steps.get(0) instanceof Put put && put.lease() == 0) {
            singlePutKeys[operation] = put.key();
        }
        boolean isPlain = kinds[operation] == OperationKind.WRITE
                && txn.compares().isEmpty()
                && response.succeeded()
                && response.results().size() == steps.size();
        for (int index = 0; index < steps.size() && isPlain; index++) {
            isPlain = response.results().get(index).equals(EtcdResponse.Result.NOTHING)
                    && !(steps.get(index) instanceof Put put && (put.wantsPrevious() || put.needsKey()));
        }
        isInformative[operation] = !isPlain;
    }

    private void indexSteps(List<Step> steps) {
        for (int index = 0; index < steps.size(); index++) {
            comparesAllValues |= (steps.get(index) instanceof Put put && put.keepsValue())
                    || (steps.get(index) instanceof EtcdRequest.Get get
                            && get.selection().sortTarget() == EtcdRequest.Target.VALUE);
            if (steps.get(index) instanceof Put put && put.lease() != 0) {
                leases.add(put.lease());
                leasedKeys.add(put.key());
            }
        }
    }

    int size() {
        return history.size();
    }

    InitialState initial() {
        return initial;
    }

    Budget budget() {
        return budget;
    }

    /**
     * Whether the operation changed nothing and its revision was not recorded, so that only its keys show its place.
     */
    boolean isUnplaced(int operation) {
        return revisions[operation] == 0
                && (kinds[operation] == OperationKind.READ || kinds[operation] == OperationKind.NO_OP_WRITE)
                && Objects.requireNonNull(responses[operation]).revision() == KeyValue.UNSEEN;
    }

    boolean hasUnplacedReads() {
        return hasUnplacedReads;
    }

    History history() {
        return history;
    }

    /** Returns {@code null} for a watch. */
    @Nullable
    EtcdRequest request(int operation) {
        return requests[operation];
    }

    @Nullable
    Watch watch(int operation) {
        return history.shape(operation).argument() instanceof Watch watch ? watch : null;
    }

    /** Returns {@code null} if the client received none. */
    @Nullable
    EtcdResponse response(int operation) {
        return responses[operation];
    }

    OperationKind kind(int operation) {
        return kinds[operation];
    }

    boolean isRead(int operation) {
        return kinds[operation] == OperationKind.READ || kinds[operation] == OperationKind.SERIALIZABLE_READ;
    }

    /**
     * Returns the revision in the header of the response; 0 without a response, for an error, or if it was not
     * recorded.
     */
    long revision(int operation) {
        return revisions[operation];
    }

    /** Returns the revision whose state the response shows; 0 if it shows none. */
    long stateRevision(int operation) {
        return stateRevisions[operation];
    }

    /**
     * Returns the key if the operation is exactly one put without a lease and without a condition that could prevent
     * it, otherwise {@code null}.
     */
    @Nullable
    String singlePutKey(int operation) {
        return singlePutKeys[operation];
    }

    /**
     * Whether the response has more information than that an unconditional write succeeded. Only then must it be
     * compared with the replayed state.
     */
    boolean isInformative(int operation) {
        return isInformative[operation];
    }

    /** Returns the operations other than successful reads and transactions, in the order of calls. */
    int[] others() {
        return others;
    }

    /** Returns the leases that puts refer to, granted or not. */
    Set<Long> leasesOfPuts() {
        return leases;
    }

    /** Whether any put attached the key to a lease, which can delete it by expiring. */
    boolean isLeased(String key) {
        return leasedKeys.contains(key);
    }

    boolean isUnknown(int operation) {
        return history.shape(operation).outcome() == Outcome.UNKNOWN;
    }

    long callNs(int operation) {
        return history.callNs(operation);
    }

    long returnNs(int operation) {
        return history.returnNs(operation);
    }

    /** Names a request or a watch with its client and its place in the file. */
    String describe(int operation) {
        Watch watch = watch(operation);
        int line = history.line(operation, false);
        return watch == null
                ? history.clientName(operation) + "'s '" + request(operation) + "' ("
                        + EventPlace.interval(history, operation, false) + ")"
                : history.clientName(operation) + "'s '" + watch + "'" + (line > 0 ? " (line " + line + ")" : "");
    }

    /** Whether the response shows that the request created a revision. */
    static boolean madeRevision(Txn txn, EtcdResponse response) {
        List<Step> steps = response.succeeded() ? txn.success() : txn.failure();
        for (int index = 0; index < steps.size(); index++) {
            boolean hasDeleted = steps.get(index) instanceof Delete
                    && index < response.results().size()
                    && response.results().get(index).deleted() > 0;
            if (steps.get(index) instanceof Put || hasDeleted) {
                return response.error().isEmpty();
            }
        }
        return false;
    }

    /** Whether a response may depend on the value of the key without showing it. */
    boolean isValueCompared(String key) {
        return comparesAllValues || keysWithComparedValue.contains(key);
    }

    /** Returns the steps that a transaction with a response took; none for all other operations. */
    List<Step> stepsTaken(int operation) {
        EtcdResponse response = responses[operation];
        if (response == null || !response.error().isEmpty() || !(requests[operation] instanceof Txn txn)) {
            return List.of();
        }
        return response.succeeded() ? txn.success() : txn.failure();
    }

    /** Returns the error of the response; empty if there is no error or no response. */
    String error(int operation) {
        EtcdResponse response = responses[operation];
        return response == null ? "" : response.error();
    }

    /** Returns the results of a response without those of reads that return only keys or only a count. */
    List<EtcdResponse.Result> resultsWithValues(int operation) {
        List<EtcdResponse.Result> results =
                Objects.requireNonNull(responses[operation]).results();
        if (requests[operation] instanceof Range range) {
            return range.content() == EtcdRequest.Content.KEYS_AND_VALUES ? results : List.of();
        }
        List<Step> steps = stepsTaken(operation);
        List<EtcdResponse.Result> kept = new ArrayList<>(results.size());
        for (int index = 0; index < results.size(); index++) {
            if (index >= steps.size()
                    || !(steps.get(index) instanceof EtcdRequest.Get get)
                    || get.content() == EtcdRequest.Content.KEYS_AND_VALUES) {
                kept.add(results.get(index));
            }
        }
        return kept;
    }
}
