package dev.binnacle.etcd.maintenance;

import dev.binnacle.etcd.api.AlarmMember;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AlarmResponse;
import dev.binnacle.etcd.api.AlarmType;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.DefragmentResponse;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.HashRequest;
import dev.binnacle.etcd.api.HashResponse;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.MoveLeaderResponse;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ApiVersion;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.MemberStatus;
import java.util.List;

/** etcd's Maintenance service. */
public final class MaintenanceService {
    private final MemberApi member;
    private final ResponseMapper responseMapper;
    private final CommandRunner commandRunner;
    private final ReadExecutor readExecutor;
    private final DowngradeHandler downgradeHandler;
    private final MaintenanceMetrics metrics;

    public MaintenanceService(ServiceContext context, ReadExecutor readExecutor) {
        this.member = context.member();
        this.responseMapper = context.responseMapper();
        this.commandRunner = context.commandRunner();
        this.readExecutor = readExecutor;
        this.downgradeHandler = new DowngradeHandler(context);
        this.metrics = new MaintenanceMetrics(context.metricFactory());
    }

    public List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(
                methods.unary(MaintenanceGrpc.getAlarmMethod(), this::alarm),
                methods.unary(MaintenanceGrpc.getStatusMethod(), request -> true, this::status),
                methods.unary(MaintenanceGrpc.getDefragmentMethod(), this::defragment),
                methods.unary(MaintenanceGrpc.getHashMethod(), this::hash),
                methods.unary(MaintenanceGrpc.getHashKVMethod(), this::hashKv),
                methods.unary(MaintenanceGrpc.getMoveLeaderMethod(), this::moveLeader),
                methods.unary(MaintenanceGrpc.getDowngradeMethod(), downgradeHandler::handle),
                methods.stream(
                        MaintenanceGrpc.getSnapshotMethod(),
                        /* isAllowedOnLearner= */ true,
                        new SnapshotStreamHandler(member, readExecutor, metrics, methods.responseMemory())::open));
    }

    private void alarm(AlarmRequest request, UnaryCall<AlarmResponse> call) {
        switch (request.getAction()) {
            case GET ->
                member.linearizableView(call.onView(view -> sendAlarms(
                        view.revision(),
                        member.alarms().stream()
                                .filter(alarm -> matches(request, alarm))
                                .toList(),
                        call)));
            case ACTIVATE -> changeAlarm(request, true, call);
            case DEACTIVATE -> changeAlarm(request, false, call);
            case UNRECOGNIZED -> sendAlarms(member.view().revision(), List.of(), call);
        }
    }

    private static boolean matches(AlarmRequest request, Alarm alarm) {
        return request.getAlarm() == AlarmType.NONE
                || request.getAlarmValue() == alarm.kind().ordinal();
    }

    private void changeAlarm(AlarmRequest request, boolean isRaised, UnaryCall<AlarmResponse> call) {
        Alarm.Kind[] kinds = Alarm.Kind.values();
        int kind = request.getAlarmValue();
        if (kind <= Alarm.Kind.NONE.ordinal() || kind >= kinds.length) {
            sendAlarms(member.view().revision(), List.of(), call); // no such alarm
            return;
        }
        commandRunner.run(
                call,
                call.withPrincipal(new Command.AlarmChange(isRaised, new Alarm(request.getMemberID(), kinds[kind]))),
                request.getSerializedSize(),
                call.onStoreResult(
                        Result.Alarms.class, (revision, changed) -> sendAlarms(revision, changed.alarms(), call)));
    }

    private void sendAlarms(long revision, List<Alarm> alarms, UnaryCall<AlarmResponse> call) {
        AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(responseMapper.header(revision));
        alarms.forEach(alarm -> response.addAlarms(alarmMessage(alarm)));
        call.send(response.build());
    }

    private static AlarmMember alarmMessage(Alarm alarm) {
        return AlarmMember.newBuilder()
                .setMemberID(alarm.memberId())
                .setAlarmValue(alarm.kind().ordinal())
                .build();
    }

    private void status(StatusRequest request, UnaryCall<StatusResponse> call) {
        View view = member.view();
        MemberStatus status = member.maintenance().status();
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(responseMapper.header(view.revision()))
                .setVersion(ApiVersion.CURRENT)
                .setDbSize(status.dbSizeBytes())
                .setDbSizeInUse(status.dbUsedBytes())
                .setDbSizeQuota(status.quotaBytes())
                .setLeader(member.leaderId())
                .setRaftIndex(status.raftIndex())
                .setRaftAppliedIndex(status.raftAppliedIndex())
                .setRaftTerm(member.raftTerm())
                .setIsLearner(member.isLearner())
                .setStorageVersion(view.clusterVersion())
                .setDowngradeInfo(DowngradeHandler.downgradeInfo(view));
        if (member.leaderId() == 0) {
            response.addErrors(EtcdErrors.NO_LEADER.getDescription());
        }
        member.alarms().forEach(alarm -> response.addErrors(alarmText(alarm)));
        response.addAllErrors(status.errors());
        call.send(response.build());
    }

    /** An AlarmMember message in protobuf's text format. */
    private static String alarmText(Alarm alarm) {
        return "memberID:" + Long.toUnsignedString(alarm.memberId()) + " alarm:" + alarm.kind();
    }

    /** As in etcd, the responses of Defragment and MoveLeader have no header. */
    private void defragment(DefragmentRequest request, UnaryCall<DefragmentResponse> call) {
        member.maintenance()
                .defragment(metrics.defragmentation(
                        call.<Boolean>onResult(done -> call.send(DefragmentResponse.getDefaultInstance()))));
    }

    private void moveLeader(MoveLeaderRequest request, UnaryCall<MoveLeaderResponse> call)
            throws InvalidRequestException {
        if (member.leaderId() != member.memberId()) {
            throw new InvalidRequestException(EtcdErrors.NOT_LEADER);
        }
        member.moveLeader(
                request.getTargetID(),
                call.<Boolean>onResult(done -> call.send(MoveLeaderResponse.getDefaultInstance())));
    }

    private void hash(HashRequest request, UnaryCall<HashResponse> call) {
        member.maintenance()
                .hash(metrics.hash(call.<Integer>onResult(hash -> call.send(HashResponse.newBuilder()
                        .setHeader(responseMapper.header(member.view().revision()))
                        .setHash(hash)
                        .build()))));
    }

    private void hashKv(HashKVRequest request, UnaryCall<HashKVResponse> call) {
        View view = member.view();
        if (!call.admitsIn(view)) {
            return;
        }
        readExecutor.runHash(call, view, metered -> {
            long startNs = System.nanoTime();
            View.HashKv hash = metered.hashKv(request.getRevision());
            metrics.recordRevisionHash(startNs);
            if (hash.error() != null) {
                call.fail(EtcdErrors.of(hash.error()));
                return;
            }
            call.send(HashKVResponse.newBuilder()
                    .setHeader(responseMapper.header(view.revision()))
                    .setHash(hash.hash())
                    .setCompactRevision(hash.compactRevision())
                    .setHashRevision(hash.hashRevision())
                    .build());
        });
    }
}
