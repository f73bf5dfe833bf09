package dev.binnacle.translation;

import com.google.protobuf.Message;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdResponse.Result;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.CompactionResponse;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseRevokeResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Turns a recorded call of any client into requests of the checker's model with their responses.
 *
 * <p>etcd evaluates the compares of nested transactions, and reads at a revision, against the state before the whole
 * transaction. Each of them therefore becomes a request of its own, with the revision of that state.
 *
 * @param areComparesSerializable whether a transaction without steps may see an old state, as it does in etcd
 */
public record CallReader(ProtoReader reader, boolean areComparesSerializable) {
    /** A request of the model that took effect during the call. */
    public record AnsweredRequest(EtcdRequest request, EtcdResponse response) {}

    /** Returns nothing if the model lacks the call's method. */
    public List<AnsweredRequest> answered(Message request, Message response) {
        if (request instanceof TxnRequest txn && response instanceof TxnResponse answer) {
            return answeredTxn(txn, answer);
        }
        if (request instanceof LeaseGrantRequest grant && response instanceof LeaseGrantResponse answer) {
            return List.of(new AnsweredRequest(
                    new EtcdRequest.Grant(grant.getID() == 0 ? answer.getID() : grant.getID()),
                    reader.response(answer, grant.getID())));
        }
        return request(request).map(each -> new AnsweredRequest(each, response(response))).stream()
                .toList();
    }

    /** Returns nothing if the error does not depend on the state, or if the model cannot tell which step caused it. */
    public List<AnsweredRequest> refused(Message request, Status status) {
        return request(request)
                .flatMap(each -> ProtoReader.refusal(status).map(refusal -> new AnsweredRequest(each, refusal)))
                .stream()
                .toList();
    }

    /** Returns the message as one request of the model, if there is one. */
    public Optional<EtcdRequest> request(Message message) {
        return switch (message) {
            case RangeRequest range ->
                isDefined(range) ? Optional.of(range(range, range.getSerializable())) : Optional.empty();
            case PutRequest put -> Optional.of(EtcdRequest.single(put(put)));
            case DeleteRangeRequest delete -> Optional.of(EtcdRequest.single(delete(delete)));
            case TxnRequest txn
            when isDefined(txn) && operations(txn).allMatch(CallReader::isStep) ->
                Optional.of(new EtcdRequest.Txn(
                        compares(txn), steps(txn.getSuccessList()), steps(txn.getFailureList()), isSerializable(txn)));
            case LeaseGrantRequest grant when grant.getID() != 0 -> Optional.of(new EtcdRequest.Grant(grant.getID()));
            case LeaseRevokeRequest revoke -> Optional.of(new EtcdRequest.Revoke(revoke.getID()));
            case CompactionRequest compaction
            when compaction.getRevision() > 0 -> Optional.of(new EtcdRequest.Compact(compaction.getRevision()));
            default -> Optional.empty();
        };
    }

    private EtcdResponse response(Message message) {
        return switch (message) {
            case RangeResponse range -> reader.response(range);
            case PutResponse put -> reader.response(put);
            case DeleteRangeResponse delete -> reader.response(delete);
            case LeaseRevokeResponse revoke -> reader.response(revoke.getHeader());
            default -> reader.response(((CompactionResponse) message).getHeader());
        };
    }

    private List<AnsweredRequest> answeredTxn(TxnRequest txn, TxnResponse answer) {
        if (!isDefined(txn)) {
            return List.of();
        }
        TakenPath path = new TakenPath(isSerializable(txn));
        boolean isComplete = path.follow(txn, answer);
        EtcdRequest flat = request(txn)
                .orElseGet(() -> new EtcdRequest.Txn(
                        compares(txn),
                        answer.getSucceeded() ? path.steps : List.of(),
                        answer.getSucceeded() ? List.of() : path.steps,
                        path.isSerializable));
        if (!isComplete) {
            return List.of(new AnsweredRequest(
                    flat, ProtoReader.malformed("its results are not those of the steps of its branch")));
        }
        boolean hasWritten = path.steps.stream().anyMatch(EtcdRequest.Put.class::isInstance)
                || path.results.stream().anyMatch(result -> result.deleted() > 0);
        long before = answer.getHeader().getRevision() - (hasWritten ? 1 : 0);
        return Stream.concat(
                        Stream.of(new AnsweredRequest(
                                flat, ProtoReader.response(answer.getHeader(), answer.getSucceeded(), path.results))),
                        path.ofStateBefore.stream().map(each -> each.apply(before)))
                .toList();
    }

    /** The steps that a transaction took, with those of its nested transactions. */
    private final class TakenPath {
        final boolean isSerializable;
        final List<EtcdRequest.Step> steps = new ArrayList<>();
        final List<Result> results = new ArrayList<>();
        final List<LongFunction<AnsweredRequest>> ofStateBefore = new ArrayList<>(); // given its revision

        TakenPath(boolean isSerializable) {
            this.isSerializable = isSerializable;
        }

        /** Returns whether each step has a result of its kind. */
        boolean follow(TxnRequest txn, TxnResponse answer) {
            List<RequestOp> branch = answer.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            boolean isComplete = branch.size() == answer.getResponsesCount();
            for (int index = 0; isComplete && index < branch.size(); index++) {
                isComplete = add(branch.get(index), answer.getResponses(index));
            }
            return isComplete;
        }

        private boolean add(RequestOp operation, ResponseOp result) {
            if (operation.getRequestCase().getNumber()
                    != result.getResponseCase().getNumber()) {
                return false;
            }
            if (operation.hasRequestTxn()) {
                ofStateBefore.add(revision -> new AnsweredRequest(
                        new EtcdRequest.Txn(compares(operation.getRequestTxn()), List.of(), List.of()),
                        new EtcdResponse(revision, result.getResponseTxn().getSucceeded(), List.of(), "")));
                return follow(operation.getRequestTxn(), result.getResponseTxn());
            }
            if (operation.getRequestRange().getRevision() > 0) {
                ofStateBefore.add(revision -> new AnsweredRequest(
                        range(operation.getRequestRange(), isSerializable),
                        new EtcdResponse(revision, true, List.of(reader.result(result)), "")));
            } else {
                steps.add(step(operation));
                results.add(reader.result(result));
            }
            return true;
        }
    }

    private static Stream<RequestOp> operations(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream());
    }

    private boolean isSerializable(TxnRequest txn) {
        return txn.getSuccessCount() + txn.getFailureCount() == 0
                ? areComparesSerializable
                : operations(txn).allMatch(each -> each.getRequestRange().getSerializable());
    }

    private static boolean isStep(RequestOp operation) {
        return !operation.hasRequestTxn() && operation.getRequestRange().getRevision() == 0;
    }

    /** Whether etcd's API says what the request means. */
    private static boolean isDefined(TxnRequest txn) {
        return txn.getCompareList().stream()
                        .noneMatch(each -> each.getResult() == Compare.CompareResult.UNRECOGNIZED
                                || each.getTarget() == Compare.CompareTarget.UNRECOGNIZED)
                && operations(txn)
                        .allMatch(each -> each.getRequestCase() != RequestOp.RequestCase.REQUEST_NOT_SET
                                && isDefined(each.getRequestRange())
                                && isDefined(each.getRequestTxn()));
    }

    /** With a sort target but no order, the API does not say whether the limit applies before the keys are sorted. */
    private static boolean isDefined(RangeRequest range) {
        return range.getSortTarget() != RangeRequest.SortTarget.UNRECOGNIZED
                && range.getSortOrder() != RangeRequest.SortOrder.UNRECOGNIZED
                && (range.getSortTarget() == RangeRequest.SortTarget.KEY
                        || range.getSortOrder() != RangeRequest.SortOrder.NONE
                        || range.getLimit() <= 0);
    }

    private List<EtcdRequest.Step> steps(List<RequestOp> operations) {
        return operations.stream().map(this::step).toList();
    }

    private EtcdRequest.Step step(RequestOp operation) {
        if (operation.hasRequestPut()) {
            return put(operation.getRequestPut());
        }
        return operation.hasRequestDeleteRange()
                ? delete(operation.getRequestDeleteRange())
                : range(operation.getRequestRange(), false).asStep();
    }

    private EtcdRequest.Range range(RangeRequest range, boolean isSerializable) {
        var selection = new EtcdRequest.Selection(
                range.getSortTarget() == RangeRequest.SortTarget.KEY
                        ? null
                        : EtcdRequest.Target.valueOf(range.getSortTarget().name()),
                range.getSortOrder() == RangeRequest.SortOrder.DESCEND,
                range.getMinModRevision(),
                range.getMaxModRevision(),
                range.getMinCreateRevision(),
                range.getMaxCreateRevision());
        EtcdRequest.Content content = range.getCountOnly()
                ? EtcdRequest.Content.COUNT_ONLY
                : range.getKeysOnly() ? EtcdRequest.Content.KEYS_ONLY : EtcdRequest.Content.KEYS_AND_VALUES;
        return new EtcdRequest.Range(
                reader.text(range.getKey()),
                reader.text(range.getRangeEnd()),
                Math.max(0, range.getRevision()),
                range.getLimit(),
                isSerializable,
                content,
                selection);
    }

    private EtcdRequest.Put put(PutRequest put) {
        return new EtcdRequest.Put(
                reader.text(put.getKey()),
                reader.values().apply(put.getValue()),
                put.getLease(),
                put.getPrevKv(),
                put.getIgnoreValue(),
                put.getIgnoreLease());
    }

    private EtcdRequest.Delete delete(DeleteRangeRequest delete) {
        return new EtcdRequest.Delete(
                reader.text(delete.getKey()), reader.text(delete.getRangeEnd()), delete.getPrevKv());
    }

    private List<EtcdRequest.Compare> compares(TxnRequest txn) {
        return txn.getCompareList().stream().map(this::compare).toList();
    }

    private EtcdRequest.Compare compare(Compare compare) {
        char relation = switch (compare.getResult()) {
            case GREATER -> '>';
            case LESS -> '<';
            case NOT_EQUAL -> '!';
            default -> '=';
        };
        EtcdRequest.Target target =
                EtcdRequest.Target.valueOf(compare.getTarget().name());
        long number = switch (target) {
            case CREATE -> compare.getCreateRevision();
            case MOD -> compare.getModRevision();
            case VERSION -> compare.getVersion();
            case LEASE -> compare.getLease();
            case VALUE -> 0;
        };
        return new EtcdRequest.Compare(
                reader.text(compare.getKey()),
                target,
                relation,
                number,
                reader.values().apply(compare.getValue()),
                reader.text(compare.getRangeEnd()));
    }
}
