package dev.binnacle.etcd.maintenance;

import dev.binnacle.etcd.api.DowngradeInfo;
import dev.binnacle.etcd.api.DowngradeRequest;
import dev.binnacle.etcd.api.DowngradeResponse;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ApiVersion;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maintenance.Downgrade: checks whether the cluster may go back by one minor version and stores the target version in
 * the replicated state. Storing it has no further effect: the data format does not depend on etcd's version.
 */
final class DowngradeHandler {
    /** {@code 3.6} or a full version such as {@code 3.6.0-rc.1}, of which only major and minor count. */
    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(\\.\\d{1,9}(-[0-9A-Za-z.-]+)?(\\+[0-9A-Za-z.-]+)?)?");

    private static final String NO_TARGET = "";

    private final MemberApi member;
    private final ResponseMapper responseMapper;
    private final CommandRunner commandRunner;

    DowngradeHandler(ServiceContext context) {
        this.member = context.member();
        this.responseMapper = context.responseMapper();
        this.commandRunner = context.commandRunner();
    }

    /** The downgrade part of the Status response. */
    static DowngradeInfo downgradeInfo(View view) {
        return DowngradeInfo.newBuilder()
                .setEnabled(!view.downgradeTarget().isEmpty())
                .setTargetVersion(view.downgradeTarget())
                .build();
    }

    void handle(DowngradeRequest request, UnaryCall<DowngradeResponse> call) throws InvalidRequestException {
        switch (request.getAction()) {
            case VALIDATE -> ifAllowed(requestedVersion(request), call, view -> send(view.revision(), call));
            case ENABLE -> {
                ClusterVersion target = requestedVersion(request);
                ifAllowed(target, call, view -> setTarget(target.toString(), request, call));
            }
            // As in etcd, CANCEL succeeds without a downgrade in progress.
            case CANCEL -> setTarget(NO_TARGET, request, call);
            case UNRECOGNIZED -> throw new InvalidRequestException(EtcdErrors.UNKNOWN_METHOD);
        }
    }

    private static ClusterVersion requestedVersion(DowngradeRequest request) throws InvalidRequestException {
        Matcher version = VERSION.matcher(request.getVersion());
        if (!version.matches()) {
            throw new InvalidRequestException(EtcdErrors.INVALID_DOWNGRADE_FORMAT);
        }
        return ClusterVersion.of(version);
    }

    private void ifAllowed(ClusterVersion target, UnaryCall<DowngradeResponse> call, Consumer<View> next) {
        member.linearizableView(call.onView(view -> {
            Matcher cluster = VERSION.matcher(view.clusterVersion());
            if (!cluster.matches()) {
                call.fail(EtcdErrors.NO_CLUSTER_VERSION);
            } else if (!target.isPreviousMinorOf(ClusterVersion.of(cluster))) {
                call.fail(EtcdErrors.INVALID_DOWNGRADE_TARGET);
            } else if (!view.downgradeTarget().isEmpty()) {
                call.fail(EtcdErrors.DOWNGRADE_IN_PROGRESS);
            } else {
                next.accept(view);
            }
        }));
    }

    private void setTarget(String target, DowngradeRequest request, UnaryCall<DowngradeResponse> call) {
        commandRunner.run(
                call,
                call.withPrincipal(new Command.SetDowngradeTarget(target)),
                request.getSerializedSize(),
                call.onStoreResult(Result.Done.class, (revision, done) -> send(revision, call)));
    }

    /** Every response has the current cluster version. */
    private void send(long revision, UnaryCall<DowngradeResponse> call) {
        call.send(DowngradeResponse.newBuilder()
                .setHeader(responseMapper.header(revision))
                .setVersion(ApiVersion.minorVersion(member.view().clusterVersion()))
                .build());
    }

    /** A cluster version has no patch level. */
    private record ClusterVersion(int major, int minor) {
        static ClusterVersion of(Matcher version) {
            return new ClusterVersion(Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2)));
        }

        boolean isPreviousMinorOf(ClusterVersion other) {
            return major == other.major && minor == other.minor - 1;
        }

        @Override
        public String toString() {
            return major + "." + minor + ".0";
        }
    }
}
