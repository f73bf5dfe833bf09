package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.mvcc.View;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Who may call a method, and in which state that is judged. Permissions for keys come on top of it. */
record MethodAccess(Right right, Moment moment) {
    enum Right {
        NONE,
        USER,
        ROOT
    }

    enum Moment {
        /**
         * The handler judges the caller again in the view that it reads, or the store does when it applies the command.
         * The leader does so for the requests about leases that it answers.
         */
        OF_ANSWER,
        /**
         * Nothing judges the token later, so the member first applies everything that was acknowledged before the call.
         */
        CURRENT,
        /**
         * As {@link #CURRENT}, but a member that reaches no leader answers from its own state, under the rules of that
         * state.
         */
        CURRENT_IF_LED,
        /** The member describes its own state, without waiting for others. */
        OWN
    }

    private static final MethodAccess STRICTEST = new MethodAccess(Right.ROOT, Moment.CURRENT);
    private static final Map<String, MethodAccess> BY_NAME = new HashMap<>();

    static {
        define(Right.NONE, Moment.OWN, AuthGrpc.getAuthenticateMethod(), AuthGrpc.getAuthStatusMethod());
        define(
                Right.USER,
                Moment.OF_ANSWER,
                KVGrpc.getRangeMethod(),
                KVGrpc.getRangeStreamMethod(),
                KVGrpc.getPutMethod(),
                KVGrpc.getDeleteRangeMethod(),
                KVGrpc.getTxnMethod(),
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LockGrpc.getUnlockMethod(),
                ElectionGrpc.getProclaimMethod(),
                ElectionGrpc.getLeaderMethod(),
                ElectionGrpc.getObserveMethod(),
                ElectionGrpc.getResignMethod(),
                AuthGrpc.getUserGetMethod(),
                AuthGrpc.getRoleGetMethod(),
                ClusterGrpc.getMemberListMethod());
        define(
                Right.USER,
                Moment.CURRENT,
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrpc.getLeaseRevokeMethod(),
                LockGrpc.getLockMethod(),
                ElectionGrpc.getCampaignMethod(),
                MaintenanceGrpc.getAlarmMethod());
        define(Right.USER, Moment.CURRENT_IF_LED, WatchGrpc.getWatchMethod(), LeaseGrpc.getLeaseLeasesMethod());
        define(Right.USER, Moment.OWN, MaintenanceGrpc.getStatusMethod());
        define(
                Right.ROOT,
                Moment.CURRENT_IF_LED,
                MaintenanceGrpc.getSnapshotMethod(),
                MaintenanceGrpc.getDefragmentMethod(),
                MaintenanceGrpc.getHashMethod(),
                MaintenanceGrpc.getHashKVMethod());
    }

    private static void define(Right right, Moment moment, MethodDescriptor<?, ?>... methods) {
        for (MethodDescriptor<?, ?> method : methods) {
            BY_NAME.put(method.getFullMethodName(), new MethodAccess(right, moment));
        }
    }

    /** The health service is public. Any other method that is not listed needs root. */
    static MethodAccess of(MethodDescriptor<?, ?> method) {
        return HealthGrpc.SERVICE_NAME.equals(method.getServiceName())
                ? new MethodAccess(Right.NONE, Moment.OWN)
                : BY_NAME.getOrDefault(method.getFullMethodName(), STRICTEST);
    }

    Optional<StoreError> check(Credentials caller, View view) {
        return switch (right) {
            case NONE -> Optional.empty();
            case USER -> caller.check(view, view.authState()::checkAuthenticated);
            case ROOT -> caller.check(view, view.authState()::checkRoot);
        };
    }
}
