package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.node.fake.FakeFiles;
import dev.binnacle.node.fake.MemberFlags;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Termination;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Scrape;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.NewGeneration;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.wal.format.WalIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a member does when it has lost data. */
class MemberHealingTest {
    private static final ClusterMembers CLUSTER = new ClusterMembers(
            9,
            Members.voters(1, 2, 3),
            0,
            new PeerRpcCodec.Sender(2, ClusterIds.ofToken("etcd-cluster"), Map.of(), null));

    @RegisterExtension
    final LogLines log = new LogLines(Member.class);

    private static StartedMember damaged(StartedMember member) {
        DatabaseDamagedException damage = new DatabaseDamagedException("a wrong checksum", null);
        member.files.databaseFailure = damage;
        member.files.database().breakDown(damage);
        member.clock.settle();
        return member;
    }

    private static StartedMember withoutLog() {
        StartedMember member = StartedMember.among(1, 2, 3);
        member.stopNow();
        member.files.deleteLog();
        return member.restartIn(new FakeEnvironment());
    }

    /** The last member that was asked leads, and grants generation 1. */
    private static void grant(StartedMember member) {
        FakeTransport client = member.environment.peerClient;
        WalIdentity identity = member.files.identityOfLog().orElse(new WalIdentity(9, 1));
        ClusterMember self =
                new ClusterMember(identity.memberId(), "m1", Members.voter(1).peerUrls(), List.of("url"), false);
        var cluster = new ClusterMembers(identity.clusterId(), List.of(self, Members.voter(2), Members.voter(3)));
        List<SentRequest> requests = client.takeRequests();
        requests.getLast().answer(PeerRpcCodec.MEMBERS, cluster);
        member.clock.settle();
        client.takeRequest().answer(PeerRpcCodec.REPLACE_DATA_DIR, new NewGeneration(1, cluster));
        member.clock.settle();
    }

    @Test
    void a_damaged_member_stops_serving_and_says_why_while_it_asks_the_others() {
        StartedMember member = damaged(StartedMember.among(1, 2, 3));
        FakeEnvironment.FakePort waiting = member.environment.waitingPorts.get(0);

        assertThat(member.clientPort().gracePeriods).containsExactly(Duration.ZERO);
        assertThat(waiting.hindrance.get()).startsWith("this member has lost its data");
        assertThat(Scrape.valueOf(waiting.registry, "binnacle_member_healing")).isOne();
        assertThat(Scrape.valueOf(waiting.registry, "binnacle_disk_hanging")).isZero();
        assertThat(member.environment.peerClient.takeRequests())
                .map(SentRequest::receiver)
                .containsExactly(Members.peerUrl(2), Members.peerUrl(3));
    }

    @Test
    void with_a_new_generation_a_member_runs_on_empty_files_and_accepts_no_calls_yet() {
        StartedMember member = damaged(StartedMember.among(1, 2, 3));

        grant(member);
        member.clock.advanceMs(15_000);

        assertThat(member.files.setAsideCount).isOne();
        assertThat(member.environment.waitingPorts.get(0).gracePeriods).containsExactly(Duration.ZERO);
        assertThat(member.environment.clientPorts).hasSize(2).noneMatch(port -> port.acceptsCalls);
        assertThat(member.clientPort().hindrance.get()).contains("receives it again from the leader");
        assertThat(member.events).containsExactly("started");
        assertThat(log.take()).noneMatch(line -> line.contains("timed out") || line.startsWith("ERROR"));
    }

    @Test
    void a_forced_member_waits_beside_its_former_majority_answers_its_peers_and_serves_when_it_is_gone() {
        FakeEnvironment forced = new FakeEnvironment(MemberFlags.initialCluster(1, 2, 3), "force-new-cluster=true");
        StartedMember member = StartedMember.among(1, 2, 3).restartIn(forced);
        forced.peerClient.takeRequests().forEach(SentRequest::lose);
        member.clock.settle();

        long senderId = 2;
        for (SentRequest request : forced.peerClient.takeRequests()) {
            var sender = new PeerRpcCodec.Sender(senderId++, 0, Map.of(), null);
            request.answer(PeerRpcCodec.MEMBERS, new ClusterMembers(9, CLUSTER.members(), 0, sender));
        }
        member.clock.settle();

        assertThat(forced.waitingPorts.getLast().hindrance.get()).contains("runs with a majority");
        assertThat(forced.peerHandler).isInstanceOf(WaitingMemberHandler.class);
        for (int round = 0; round < 4; round++) {
            forced.peerClient.takeRequests().forEach(SentRequest::lose);
            member.clock.advanceMs(250);
        }
        assertThat(member.events).contains("ready");
    }

    @Test
    void a_single_member_that_is_damaged_ends_and_names_the_remedy() {
        StartedMember member = damaged(StartedMember.alone());

        assertThat(member.termination().exitCode()).isEqualTo(2);
        assertThat(member.termination().reason()).startsWith("a wrong checksum; no other member can send the data");
        assertThat(member.files.setAsideCount).isZero();
    }

    @Test
    void a_forced_new_cluster_does_not_ask_its_former_members_for_data() {
        FakeEnvironment forced = new FakeEnvironment("force-new-cluster=true");
        forced.files.databaseFailure = new DatabaseDamagedException("a wrong checksum", null);

        StartedMember member = StartedMember.among(1, 2, 3).restartIn(forced);
        forced.peerClient.takeRequests().forEach(SentRequest::lose);
        member.clock.settle();

        assertThat(member.termination().exitCode()).isOne();
        assertThat(forced.peerClient.takeRequests()).isEmpty();
    }

    @Test
    void damaged_files_are_opened_again_after_a_delay_that_doubles() {
        StartedMember member = damaged(StartedMember.among(1, 2, 3));
        List<Integer> openCounts = new ArrayList<>();

        for (long pauseMs : List.of(9_999L, 1L, 19_999L, 1L)) {
            member.clock.advanceMs(pauseMs);
            openCounts.add(member.files.prepareCount);
        }

        assertThat(openCounts).containsExactly(1, 2, 2, 3);
    }

    @Test
    void a_member_whose_volume_is_back_runs_within_a_second() {
        StartedMember first = StartedMember.among(1, 2, 3);
        FakeFiles whole = new FakeFiles();
        first.stopNow();
        whole.mount(first.files);
        first.files.deleteLog();
        StartedMember member = first.restartIn(new FakeEnvironment());
        member.clock.advanceMs(12_000);
        assertThat(member.files.prepareCount).isOne();

        member.files.mount(whole);
        member.clock.advanceMs(1_000);

        assertThat(member.events).containsExactly("rejoining");
        assertThat(member.environment.waitingPorts.get(0).gracePeriods).hasSize(1);
    }

    @Test
    void files_to_which_the_others_object_are_not_opened_again_but_other_ones_are() {
        StartedMember member = StartedMember.among(1, 2, 3);
        long nextGeneration = ServerIds.of(member.environment.member().memberId(), 1);
        member.environment.peerHandler.onMessage(new Message.TimeoutNow(new Message.Header(0, 2, nextGeneration)));
        member.clock.advanceMs(30_000);
        assertThat(member.environment.waitingPorts).hasSize(1);
        assertThat(member.files.prepareCount).isOne();

        member.files.mount(otherDataDir());
        member.clock.advanceMs(1_000);

        assertThat(member.environment.clientPorts).hasSize(2);
    }

    private static FakeFiles otherDataDir() {
        FakeEnvironment environment = new FakeEnvironment(MemberFlags.initialCluster(1, 2));
        environment.random = new SplittableRandom(2); // for another id
        StartedMember other = new StartedMember(environment);
        environment.peerClient.takeRequest().lose();
        other.clock.settle();
        other.stopNow();
        return environment.files;
    }

    @Test
    void a_data_dir_that_was_mounted_just_before_the_grant_is_not_set_aside() {
        StartedMember member = withoutLog();
        member.files.mount(otherDataDir());

        grant(member);

        assertThat(member.files.setAsideCount).isZero();
        assertThat(member.events).contains("started");
    }

    @Test
    void an_empty_member_whose_cluster_was_deleted_meanwhile_begins_anew() {
        StartedMember member = new StartedMember(new FakeEnvironment(MemberFlags.initialCluster(1, 2)));
        FakeTransport client = member.environment.peerClient;
        client.takeRequest().answer(PeerRpcCodec.MEMBERS, CLUSTER);
        member.clock.settle();
        client.takeRequest().lose(); // to m3, of which the answer has told
        member.clock.settle();
        assertThat(member.environment.waitingPorts).hasSize(1);

        client.takeRequest().answer(PeerRpcCodec.MEMBERS, new ClusterMembers(9, Members.voters(2)));
        member.clock.settle();
        client.takeRequest().lose();
        member.clock.settle();

        assertThat(member.events).containsExactly("started");
    }

    @Test
    void a_member_that_waits_for_its_data_can_be_stopped() {
        StartedMember member = withoutLog();

        member.stop();

        assertThat(member.termination()).isEqualTo(Termination.ASKED_TO_STOP);
        assertThat(member.environment.waitingPorts.get(0).gracePeriods).hasSize(1);
        assertThat(member.environment.peerClient.isClosed).isTrue();
    }

    @Test
    void a_member_whose_files_are_back_asks_the_others_no_more() {
        StartedMember member = damaged(StartedMember.among(1, 2, 3));
        member.files.databaseFailure = null;
        member.clock.advanceMs(10_000);

        member.environment.peerClient.takeRequests().forEach(SentRequest::lose);
        member.clock.advanceMs(1_000);

        assertThat(member.environment.clientPorts).hasSize(2);
        assertThat(member.environment.peerClient.takeRequests()).isEmpty();
    }
}
