package dev.binnacle.simulation.client;

import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AlarmType;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.DowngradeRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashRequest;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.MemberUpdateRequest;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes the membership and maintains members, as a person with etcdctl does. */
final class Operator {
    private static final int MAINTENANCE_COUNT = 8;

    private final ReplicatedState state;

    /** Of the members whose removal has succeeded. */
    private final List<String> removedUrls = new ArrayList<>();

    Operator(ReplicatedState state) {
        this.state = state;
    }

    void add(Machine machine, URI peerUrl, boolean isLearner) {
        Calls.asRoot(
                machine,
                ClusterGrpc.getMemberAddMethod(),
                MemberAddRequest.newBuilder()
                        .addPeerURLs(peerUrl.toString())
                        .setIsLearner(isLearner)
                        .build());
    }

    void promote(Machine machine, long which) {
        pick(true, which)
                .ifPresent(learner -> Calls.asRoot(
                        machine,
                        ClusterGrpc.getMemberPromoteMethod(),
                        MemberPromoteRequest.newBuilder()
                                .setID(learner.memberId())
                                .build()));
    }

    void remove(Machine machine, boolean isLearner, long which) {
        pick(isLearner, which)
                .ifPresent(member -> Calls.asRoot(
                        machine,
                        ClusterGrpc.getMemberRemoveMethod(),
                        MemberRemoveRequest.newBuilder()
                                .setID(member.memberId())
                                .build(),
                        (response, status) -> {
                            if (response != null) {
                                removedUrls.addAll(member.peerUrls());
                            }
                        }));
    }

    boolean hasRemoved(Machine machine) {
        return removedUrls.contains(machine.peerUrl().toString());
    }

    void transfer(Machine machine, long which) {
        pick(false, which)
                .ifPresent(voter -> Calls.asRoot(
                        machine,
                        MaintenanceGrpc.getMoveLeaderMethod(),
                        MoveLeaderRequest.newBuilder()
                                .setTargetID(voter.memberId())
                                .build()));
    }

    private Optional<ClusterMember> pick(boolean isLearner, long which) {
        List<ClusterMember> candidates = state.members().stream()
                .filter(member -> member.isLearner() == isLearner)
                .toList();
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get((int) (which % candidates.size())));
    }

    void backUp(Machine machine) {
        Calls.asRoot(machine, MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
    }

    /** Requests that change no key and hinder no client. */
    void maintain(Machine machine, long which) {
        switch ((int) (which % MAINTENANCE_COUNT)) {
            case 0 ->
                Calls.asRoot(machine, MaintenanceGrpc.getDefragmentMethod(), DefragmentRequest.getDefaultInstance());
            case 1 -> Calls.asRoot(machine, MaintenanceGrpc.getHashMethod(), HashRequest.getDefaultInstance());
            case 2 ->
                Calls.asRoot(
                        machine,
                        MaintenanceGrpc.getHashKVMethod(),
                        HashKVRequest.newBuilder()
                                .setRevision(Math.max(0, state.revision() - which))
                                .build());
            case 3 -> Calls.asRoot(machine, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
            case 4 -> listMembers(machine);
            case 5 ->
                pick(false, which)
                        .ifPresent(member -> Calls.asRoot(
                                machine,
                                ClusterGrpc.getMemberUpdateMethod(),
                                MemberUpdateRequest.newBuilder()
                                        .setID(member.memberId())
                                        .addAllPeerURLs(member.peerUrls())
                                        .build()));
            case 6 -> prepareDowngrade(machine);
            default -> {
                machine.monitor();
                Calls.asRoot(machine, MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance());
                Calls.asRoot(
                        machine,
                        MaintenanceGrpc.getAlarmMethod(),
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                                .setAlarm(AlarmType.NOSPACE)
                                .build());
            }
        }
    }

    private static void prepareDowngrade(Machine machine) {
        for (DowngradeRequest.DowngradeAction action :
                List.of(DowngradeRequest.DowngradeAction.VALIDATE, DowngradeRequest.DowngradeAction.CANCEL)) {
            Calls.asRoot(
                    machine,
                    MaintenanceGrpc.getDowngradeMethod(),
                    DowngradeRequest.newBuilder()
                            .setAction(action)
                            .setVersion("3.6")
                            .build());
        }
    }

    /** A linearizable list has every member that was there during the whole call. */
    private void listMembers(Machine machine) {
        List<ClusterMember> before = state.members();
        Calls.asRoot(
                machine,
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.newBuilder().setLinearizable(true).build(),
                (response, status) -> {
                    for (ClusterMember member : response == null ? List.<ClusterMember>of() : before) {
                        boolean isStillThere =
                                state.members().stream().anyMatch(other -> other.memberId() == member.memberId());
                        if (response != null
                                && isStillThere
                                && response.getMembersList().stream()
                                        .noneMatch(listed -> listed.getID() == member.memberId())) {
                            state.invariants()
                                    .reportViolation(
                                            "Linearizable",
                                            "the members of m" + machine.number() + " lack " + member.peerUrls());
                        }
                    }
                });
    }
}
