package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare.CompareResult;
import dev.binnacle.etcd.api.Compare.CompareTarget;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.RequestHeader;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Principal;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.PermissionCheck;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates a command into a request for etcd's log; the inverse of {@link RequestTranslator}. Another member may have
 * applied the command already, so it is translated only if every release of etcd gives it the same effect.
 */
final class CommandTranslator {
    private CommandTranslator() {}

    /**
     * Returns the data of the entry, which is empty for a command without an effect, or nothing if there is no safe
     * translation.
     *
     * @param auth before the command. No command that changes it is translated
     */
    static Optional<ByteString> translate(Command command, AuthState auth) {
        Principal principal = command instanceof Command.Authenticated authenticated
                ? authenticated.principal()
                : Principal.ANONYMOUS;
        // Old releases do not check the permission for every request, but all check the keys of a lease.
        boolean isDenied = auth.isEnabled()
                && command.accept(new PermissionCheck(auth, principal, lease -> List.of()))
                        .isPresent();
        if (isDenied || isRepeatedByEtcd(command.unwrapped())) {
            return Optional.of(ByteString.EMPTY);
        }
        var header = RequestHeader.newBuilder().setUsername(principal.user()).setAuthRevision(auth.revision());
        return request(command.unwrapped())
                .map(request -> request.setHeader(header).build().toByteString());
    }

    /** After a start, members publish themselves and agree on a version, and clients log in again. */
    private static boolean isRepeatedByEtcd(Command command) {
        return (command instanceof Command.ChangeMembers members
                        && members.change() instanceof MemberCommand.PublishMember)
                || command instanceof Command.SetClusterVersion
                || command instanceof AuthCommand.AssignToken;
    }

    private static Optional<RaftRequest.Builder> request(Command command) {
        RaftRequest.Builder request = RaftRequest.newBuilder();
        switch (command) {
            case TxnOp.Put put -> request.setPut(put(put));
            case TxnOp.DeleteRange delete -> request.setDeleteRange(delete(delete));
            case TxnOp.Txn txn when !readsHistory(txn) -> request.setTxn(txn(txn));
            case Command.Compact(var revision) ->
                request.setCompaction(CompactionRequest.newBuilder().setRevision(revision));
            case Command.LeaseGrant grant ->
                request.setLeaseGrant(
                        LeaseGrantRequest.newBuilder().setID(grant.leaseId()).setTTL(grant.ttlSeconds()));
            case Command.LeaseRevoke(var leaseId) ->
                request.setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(leaseId));
            case Command.AlarmChange(var isRaised, var alarm) ->
                request.setAlarm(AlarmRequest.newBuilder()
                        .setAction(isRaised ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.memberId())
                        .setAlarmValue(List.of(Alarm.Kind.values()).indexOf(alarm.kind())));
            case TxnOp.Txn _,
                    Command.RaiseRevision _,
                    Command.LeaseCheckpoint _,
                    Command.SetClusterVersion _,
                    Command.SetDowngradeTarget _,
                    Command.ChangeMembers _,
                    Command.Authenticated _,
                    AuthCommand _ -> {
                return Optional.empty();
            }
        }
        return Optional.of(request);
    }

    /** Such a read can make a transaction fail, and etcd skips the reads for which no client waits. */
    private static boolean readsHistory(TxnOp operation) {
        if (operation instanceof TxnOp.Txn txn) {
            return Stream.concat(txn.success().stream(), txn.failure().stream())
                    .anyMatch(CommandTranslator::readsHistory);
        }
        return operation instanceof RangeQuery range && range.revision() != 0;
    }

    private static PutRequest.Builder put(TxnOp.Put put) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFrom(put.key()))
                .setValue(ByteString.copyFrom(put.value()))
                .setLease(put.lease())
                .setIgnoreValue(put.ignoresValue())
                .setIgnoreLease(put.ignoresLease());
    }

    private static DeleteRangeRequest.Builder delete(TxnOp.DeleteRange delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(delete.keys().key()))
                .setRangeEnd(ByteString.copyFrom(delete.keys().end()));
    }

    private static TxnRequest.Builder txn(TxnOp.Txn txn) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        txn.compares().forEach(compare -> request.addCompare(compare(compare)));
        return request.addAllSuccess(writes(txn.success())).addAllFailure(writes(txn.failure()));
    }

    private static List<RequestOp> writes(List<TxnOp> operations) {
        List<RequestOp> requests = new ArrayList<>();
        for (TxnOp operation : operations) {
            switch (operation) {
                case TxnOp.Put put ->
                    requests.add(RequestOp.newBuilder().setRequestPut(put(put)).build());
                case TxnOp.DeleteRange delete ->
                    requests.add(RequestOp.newBuilder()
                            .setRequestDeleteRange(delete(delete))
                            .build());
                case TxnOp.Txn txn ->
                    requests.add(RequestOp.newBuilder().setRequestTxn(txn(txn)).build());
                case RangeQuery _ -> {}
            }
        }
        return requests;
    }

    private static dev.binnacle.etcd.api.Compare.Builder compare(Compare compare) {
        var request = dev.binnacle.etcd.api.Compare.newBuilder()
                .setKey(ByteString.copyFrom(compare.keys().key()))
                .setRangeEnd(ByteString.copyFrom(compare.keys().end()))
                .setTarget(CompareTarget.valueOf(compare.target().name()))
                .setResult(CompareResult.valueOf(compare.relation().name()));
        return switch (compare.target()) {
            case VERSION -> request.setVersion(compare.number());
            case CREATE -> request.setCreateRevision(compare.number());
            case MOD -> request.setModRevision(compare.number());
            case LEASE -> request.setLease(compare.number());
            case VALUE -> request.setValue(ByteString.copyFrom(compare.value()));
        };
    }
}
