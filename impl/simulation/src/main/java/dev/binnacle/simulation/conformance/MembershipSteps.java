package dev.binnacle.simulation.conformance;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberAddResponse;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberListResponse;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.MemberRemoveResponse;
import dev.binnacle.etcd.api.MemberUpdateRequest;
import dev.binnacle.etcd.api.MemberUpdateResponse;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The Cluster service. The members that it adds never start, and each step removes them again. */
final class MembershipSteps {
    static final int LEARNER_COUNT_MAX = 2;

    /** A member counts as healthy when it has been connected for five seconds of the slowest clock. */
    private static final int HEALTHY_MS = 6_000;

    private static final String NOT_FOUND = "member not found";
    private static final String URL_EXISTS = "Peer URLs already exists";

    private final ClientSession session;
    private final ClusterModel model;
    private final SortedMap<Long, Member> members = new TreeMap<>(Long::compareUnsigned);
    private int urlCount;

    MembershipSteps(ClientSession session, ClusterModel model) {
        this.session = session;
        this.model = model;
    }

    void perform(SimulationRandom random) {
        var anybody = new ClientSession.Endpoint(
                random.pick(session.present()), new RequestGenerator(model, random).caller());
        list(anybody, random.nextBoolean(0.5));
        session.pass(Math.max(0, session.disturbedMs() + HEALTHY_MS - session.nowMs()));
        add(
                anybody,
                random.pick(List.of("http://host", "ftp://host:1", "http://host:1/path", "http://::1:1", "%")),
                true);
        List<Long> founders = List.copyOf(members.keySet());
        add(session.rootAt(random), anybody.machine().peerUrl().toString(), true);
        for (int count = random.between(1, 3); count > 0; count--) {
            add(session.rootAt(random), newUrl(), founders.size() == 1 || random.nextBoolean(0.6));
        }
        for (long id : List.copyOf(members.keySet())) {
            if (!founders.contains(id)) {
                promote(session.rootAt(random), id);
                update(
                        session.rootAt(random),
                        id,
                        random.nextBoolean(0.7)
                                ? newUrl()
                                : anybody.machine().peerUrl().toString());
                remove(session.rootAt(random), id);
                switch (random.between(0, 2)) {
                    case 0 -> promote(session.rootAt(random), id);
                    case 1 -> update(session.rootAt(random), id, newUrl());
                    default -> remove(session.rootAt(random), id);
                }
            }
        }
    }

    private String newUrl() {
        return "http://127.0.1.1:" + ++urlCount;
    }

    void list(ClientSession.Endpoint at, boolean isLinearizable) {
        for (Machine machine : session.machines()) {
            members.put(
                    session.idOf(machine),
                    Member.newBuilder()
                            .setID(session.idOf(machine))
                            .setName("m" + machine.number())
                            .addPeerURLs(machine.peerUrl().toString())
                            .addClientURLs("http://" + machine.peerUrl().getHost() + ":2379")
                            .build());
        }
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(isLinearizable).build();
        session.expect(at, ClusterGrpc.getMemberListMethod(), request, actual -> {
            model.permissions().requireUser(at.caller());
            return MemberListResponse.newBuilder()
                    .setHeader(ModelKeySpace.headerAt(0))
                    .addAllMembers(members.values())
                    .build();
        });
    }

    /** With {@code --strict-reconfig-check}, the members that run must be a majority even with one more voter. */
    private void add(ClientSession.Endpoint at, String url, boolean isLearner) {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(url)
                .setIsLearner(isLearner)
                .build();
        session.expect(at, ClusterGrpc.getMemberAddMethod(), request, actual -> {
            model.permissions().requireRoot(at.caller());
            ExpectedError.throwIf(!url.startsWith("http://127."), "given member URLs are invalid");
            long learnerCount =
                    members.values().stream().filter(Member::getIsLearner).count();
            long voterCount = members.size() - learnerCount;
            long majority = voterCount == 1 ? 1 : (voterCount + 1) / 2 + 1;
            ExpectedError.throwIf(!isLearner && session.machines().size() < majority, "not enough started members");
            ExpectedError.throwIf(session.present().size() < majority, "unhealthy cluster");
            ExpectedError.throwIf(isTaken(url), URL_EXISTS);
            ExpectedError.throwIf(isLearner && learnerCount == LEARNER_COUNT_MAX, "too many learner members");
            Member added = Member.newBuilder()
                    .setID(actual.getMember().getID())
                    .addPeerURLs(url)
                    .setIsLearner(isLearner)
                    .build();
            members.put(added.getID(), added);
            return MemberAddResponse.newBuilder()
                    .setHeader(ModelKeySpace.headerAt(0))
                    .setMember(added)
                    .addAllMembers(members.values())
                    .build();
        });
    }

    private boolean isTaken(String url) {
        return members.values().stream()
                .anyMatch(member -> member.getPeerURLsList().contains(url));
    }

    private Member require(long id) {
        ExpectedError.throwIf(!members.containsKey(id), NOT_FOUND);
        return Objects.requireNonNull(members.get(id));
    }

    private void promote(ClientSession.Endpoint at, long id) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(id).build();
        session.expect(at, ClusterGrpc.getMemberPromoteMethod(), request, actual -> {
            throw new ExpectedError(
                    require(id).getIsLearner() ? "in sync with leader" : "only promote a learner member");
        });
    }

    private void update(ClientSession.Endpoint at, long id, String url) {
        MemberUpdateRequest request =
                MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url).build();
        session.expect(at, ClusterGrpc.getMemberUpdateMethod(), request, actual -> {
            Member old = require(id);
            ExpectedError.throwIf(isTaken(url), URL_EXISTS);
            members.put(id, old.toBuilder().setPeerURLs(0, url).build());
            return MemberUpdateResponse.newBuilder()
                    .setHeader(ModelKeySpace.headerAt(0))
                    .addAllMembers(members.values())
                    .build();
        });
    }

    private void remove(ClientSession.Endpoint at, long id) {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
        session.expect(at, ClusterGrpc.getMemberRemoveMethod(), request, actual -> {
            ExpectedError.throwIf(members.remove(id) == null, NOT_FOUND);
            return MemberRemoveResponse.newBuilder()
                    .setHeader(ModelKeySpace.headerAt(0))
                    .addAllMembers(members.values())
                    .build();
        });
    }
}
