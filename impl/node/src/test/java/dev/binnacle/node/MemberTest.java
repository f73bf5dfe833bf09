package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.corruption.DataDiffersException;
import dev.binnacle.node.fake.FakeDatabase;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.node.fake.FakeFiles;
import dev.binnacle.node.fake.MemberFlags;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Termination;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.fake.Scrape;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.ReopeningNeededException;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend.Size;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.wal.format.WalException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a member starts and stops. */
class MemberTest {
    private static final String THREE = MemberFlags.initialCluster(1, 2, 3);

    @RegisterExtension
    final LogLines log = new LogLines(Member.class);

    @Test
    void a_single_member_elects_itself_and_serves() {
        StartedMember member = StartedMember.alone();
        MemberApi api = member.environment.member();

        assertThat(member.events).containsExactly("started", "ready");
        assertThat(member.clientPort().acceptsCalls).isTrue();
        assertThat(api.leaderId()).isEqualTo(api.memberId());
        assertThat(member.environment.monitored).hasSize(1);
        assertThat(log.take())
                .containsExactly("INFO this member is founding a new cluster", "INFO ready to serve client requests");
        member.clock.advanceMs(4_000);
        assertThat(member.files.log().calls).contains("verify");
        assertThat(Scrape.valueOf(member.clientPort().registry, "binnacle_member_healing"))
                .isZero();
    }

    @Test
    void an_empty_member_that_has_never_had_a_leader_accepts_no_calls() {
        StartedMember member = StartedMember.among(1, 2, 3);
        assertThat(member.environment.peerClient.isClosed).isTrue();
        assertThat(member.environment.peerPort.addresses).hasSize(2);

        member.clock.advanceMs(60_000);

        assertThat(member.clientPort().acceptsCalls).isFalse();
        assertThat(member.events).containsExactly("started");
        assertThat(log.take()).element(1).asString().startsWith("WARN timed out waiting for the cluster");
    }

    @Test
    void a_member_that_has_joined_connects_to_its_cluster_and_accepts_no_calls_without_data() {
        StartedMember member = new StartedMember(new FakeEnvironment(THREE, "initial-cluster-state=existing"));
        var cluster = new ClusterMembers(9, List.of(Members.unstarted(1), Members.voter(2), Members.voter(3)));

        member.environment.peerClient.takeRequests().get(0).answer(PeerRpcCodec.MEMBERS, cluster);
        member.clock.advanceMs(10_000);

        assertThat(member.environment.peerPort.addresses).containsOnlyKeys(2L, 3L);
        assertThat(member.events).containsExactly("started");
    }

    @Test
    void a_member_rejoins_if_it_has_data_and_the_others_can_serve_without_it() {
        assertThat(StartedMember.among(1, 2, 3).restartIn(new FakeEnvironment()).events)
                .containsExactly("rejoining");
        assertThat(StartedMember.among(1, 2).restartIn(new FakeEnvironment()).events)
                .containsExactly("started");
    }

    @Test
    void the_check_at_the_start_compares_existing_data_before_the_member_runs() {
        StartedMember member =
                StartedMember.among(1, 2, 3).restartIn(new FakeEnvironment("feature-gates=InitialCorruptCheck=true"));
        assertThat(member.events).isEmpty();

        byte[] otherHash = ByteBuffer.allocate(28)
                .putInt(1)
                .putLong(-1)
                .putLong(1)
                .putLong(1)
                .array();
        member.environment
                .peerPort
                .takeRequests()
                .forEach(request -> request.response().complete(otherHash));
        member.clock.settle();

        assertThat(member.termination().cause()).isInstanceOf(DataDiffersException.class);
        assertThat(log.take()).last().asString().startsWith("ERROR cannot start: ");
        assertThat(member.files.database().isClosed && member.files.log().isClosed)
                .isTrue();
    }

    @Test
    void the_database_is_defragmented_before_the_member_runs_if_the_flags_ask_for_it() {
        FakeEnvironment environment = new FakeEnvironment("bootstrap-defrag-threshold-megabytes=1");
        environment.files.databaseSize = new Size(1 << 20, 0);

        assertThat(new StartedMember(environment).files.database().defragmentCount)
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, 7", "false, 0"})
    void a_stop_closes_everything_and_only_a_graceful_one_lets_calls_end(boolean isGraceful, long graceSeconds) {
        FakeEnvironment environment = new FakeEnvironment();
        environment.enableBackup();
        StartedMember member = new StartedMember(environment);
        member.clock.advanceMs(1_000);
        assertThat(environment.runningWorkers()).contains("backup");
        log.take();

        if (isGraceful) {
            member.stop();
        }
        member.stopNow();

        assertThat(member.termination()).isEqualTo(Termination.ASKED_TO_STOP);
        assertThat(log.take()).containsExactly("INFO stopping: asked to stop");
        assertThat(member.clientPort().gracePeriods).containsExactly(Duration.ofSeconds(graceSeconds));
        assertThat(List.of(environment.peerPort.isClosed, member.files.log().isClosed))
                .containsOnly(true);
        assertThat(member.files.database().isClosed && member.files.database().receiver.isClosed)
                .isTrue();
        assertThat(environment.runningWorkers()).isEmpty();
    }

    @Test
    void a_stop_fails_the_requests_that_wait() {
        StartedMember member = StartedMember.among(1, 2, 3);
        MemberApi api = member.environment.member();
        byte[] put = CommandCodec.encode(BareNode.putOf("key"));
        Outcome<StoreResponse> write = Outcome.of(callback -> api.replicator().replicate(put, callback));
        Outcome<View> read = Outcome.of(api::linearizableView);
        member.clock.settle();

        member.stop();

        assertThat(List.of(write.failure(), read.failure())).containsOnly(RequestFailure.STOPPED);
    }

    @Test
    void a_disk_that_hangs_delays_the_stop_by_seven_seconds() {
        StartedMember member = StartedMember.alone();
        member.environment.thread("wal").stall();

        member.stop();

        member.clock.advanceMs(6_999);
        assertThat(member.hasEnded()).isFalse();
        member.clock.advanceMs(1);
        assertThat(member.hasEnded()).isTrue();
    }

    @Test
    void a_member_that_stops_while_it_looks_for_its_cluster_never_runs() {
        StartedMember member = new StartedMember(new FakeEnvironment(THREE));

        member.stop();
        member.environment.peerClient.takeRequests().forEach(SentRequest::lose);
        member.clock.settle();

        assertThat(member.environment.peerClient.isClosed).isTrue();
        assertThat(member.termination()).isEqualTo(Termination.ASKED_TO_STOP);
        assertThat(member.files.hasDatabase()).isFalse();
    }

    @Test
    void a_member_stops_when_another_one_says_that_it_was_removed() {
        StartedMember member = StartedMember.among(1, 2, 3);

        member.environment.peerHandler.onRefused(2, HandshakeRefusal.REMOVED);
        member.clock.settle();

        assertThat(member.termination()).isEqualTo(Termination.REMOVED);
    }

    @Test
    void a_failure_of_the_database_ends_a_running_member() {
        StartedMember member = StartedMember.alone();
        BackendException failure = new BackendException("the disk has failed", null);

        member.files.database().breakDown(failure);
        member.clock.settle();

        assertThat(member.termination()).isEqualTo(Termination.ofFailure(failure));
        assertThat(log.take()).last().isEqualTo("ERROR stopping: the disk has failed");
    }

    @Test
    void after_an_exceeded_disk_quota_the_member_opens_the_same_files_again_and_serves() {
        StartedMember member = StartedMember.alone();
        FakeDatabase first = member.files.database();

        first.breakDown(new ReopeningNeededException("there is room again", null));
        member.clock.advanceMs(1_000);

        MemberApi api = member.environment.member();
        assertThat(member.hasEnded()).isFalse();
        assertThat(first.isClosed).isTrue();
        assertThat(member.files.database().isClosed).isFalse();
        assertThat(member.files.setAsideCount).isZero();
        assertThat(member.clientPort().acceptsCalls).isTrue();
        assertThat(api.leaderId()).isEqualTo(api.memberId());
        assertThat(log.take()).contains("WARN there is room again");
    }

    @Test
    void a_member_that_has_forced_a_new_cluster_opens_its_files_again_without_forcing() throws Exception {
        StartedMember member = StartedMember.alone().restartIn(new FakeEnvironment("force-new-cluster=true"));
        member.clock.advanceMs(1_000);
        byte[] record = member.files.file(Part.RECORD).read().orElseThrow();

        member.files.database().breakDown(new ReopeningNeededException("there is room again", null));
        member.clock.advanceMs(1_000);

        assertThat(member.environment.clientPorts).hasSize(2);
        assertThat(member.files.file(Part.RECORD).read().orElseThrow()).isEqualTo(record);
    }

    @Test
    void a_failure_while_the_member_is_assembled_closes_its_files_and_threads() {
        FakeEnvironment environment = new FakeEnvironment();
        environment.coreFactory = (config, recovered, appliedIndex) -> {
            throw new IllegalStateException("no core");
        };

        StartedMember member = new StartedMember(environment);

        assertThat(member.termination().isBug()).isTrue();
        assertThat(member.files.database().isClosed && member.files.log().isClosed)
                .isTrue();
        assertThat(environment.runningWorkers()).isEmpty();
    }

    @Test
    void a_data_dir_that_cannot_be_read_is_tried_each_second_for_fifteen_seconds() {
        FakeEnvironment environment = new FakeEnvironment();
        environment.files.isUnreadable = true;
        StartedMember member = new StartedMember(environment);

        member.clock.advanceMs(14_999);
        assertThat(member.hasEnded()).isFalse();
        assertThat(log.take()).singleElement().asString().endsWith("trying again for 15 s");
        member.clock.advanceMs(1);

        assertThat(member.termination().reason()).startsWith("cannot use the data dir");
        assertThat(member.files.prepareCount).isEqualTo(16);
    }

    @ParameterizedTest
    @CsvSource({"DISK_FULL, true", "DISK_FAILED, true", "LOCKED, false", ", true"})
    void a_member_starts_when_an_error_of_its_disk_has_passed(WalException.@Nullable Reason reason, boolean mayPass) {
        FakeEnvironment environment = new FakeEnvironment();
        environment.files.databaseFailure =
                reason == null ? new BackendException("of the database", null) : new WalException(reason, "log", null);
        StartedMember member = new StartedMember(environment);

        environment.files.databaseFailure = null;
        member.clock.advanceMs(2_000);

        assertThat(member.events.contains("ready")).isEqualTo(mayPass);
        assertThat(member.hasEnded()).isEqualTo(!mayPass);
    }

    @Test
    void an_error_that_has_passed_takes_no_time_from_the_retries_of_a_later_one() {
        FakeEnvironment environment = new FakeEnvironment();
        environment.files.isUnreadable = true;
        environment.discovery = new CompletableFuture<>();
        StartedMember member = new StartedMember(environment);
        environment.files.isUnreadable = false;
        member.clock.advanceMs(60_000);

        environment.files.databaseFailure = new BackendException("of the database", null);
        environment.discovery.complete(true);
        member.clock.advanceMs(14_000);
        environment.files.databaseFailure = null;
        member.clock.advanceMs(2_000);

        assertThat(member.events).contains("ready");
        assertThat(log.take())
                .filteredOn(line -> line.endsWith("trying again for 15 s"))
                .hasSize(2);
    }

    @Test
    void no_database_is_created_for_a_log_that_lacks_its_first_entries() {
        StartedMember member = StartedMember.alone();
        member.stopNow();
        member.files
                .openLog(member.files.identityOfLog().orElseThrow())
                .resetTo(new SnapshotMeta(9, 2, Membership.EMPTY));
        member.files.deleteDatabase();
        var opener = new StorageOpener<>(member.environment.config.replica(), member.files, new SplittableRandom(1));

        assertThatThrownBy(opener::open).isInstanceOf(DataLostException.class);
        assertThat(member.files.hasDatabase()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_survivor_whose_database_is_damaged_sets_nothing_aside(boolean isDamaged) {
        FakeEnvironment next = new FakeEnvironment("initial-cluster-state=auto");
        var order = new RescueFlag(
                next.config.replica().cluster().memberName(),
                Instant.ofEpochMilli(next.clock.wallTimeMs()),
                next.files);
        next.initialData = order;
        next.files.onScan = () -> {
            if (isDamaged) {
                throw new IllegalStateException("a block is damaged");
            }
        };

        StartedMember.alone().restartIn(next).clock.advanceMs(5_000);

        assertThat(next.files.setAsideCount).isEqualTo(isDamaged ? 0 : 1);
    }

    private record RescueFlag(String survivorName, Instant decidedAt, FakeFiles files) implements InitialData {
        @Override
        public Optional<Rescue> rescue() {
            return Optional.of(new Rescue(survivorName, decidedAt.toEpochMilli()));
        }

        @Override
        public void setAsideForRescue() {
            files.setAside(true);
        }
    }
}
