package dev.binnacle.node.backup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.ship.BackupSource;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberBackupTest {
    private static final PeerRequest<Boolean, byte[]> REPORT =
            new PeerRequest<>(10, PeerRpcCodec.NOTHING, new PeerRequest.Codec<>(bytes -> bytes, bytes -> bytes));

    private final FakeEnvironment environment = new FakeEnvironment();
    private final MemoryTarget target = environment.enableBackup();
    private final BareNode node = new BareNode(environment, 0);
    private DataDirRecord record = recordOf(Origin.EMPTY);
    private final MemberBackup backup = new MemberBackup(node.context, node.journal(), () -> record);

    private static DataDirRecord recordOf(Origin origin) {
        return new DataDirRecord(
                0x11, 0, origin, 0, DataDirRecord.Stage.COMPLETE, 0, new TreeMap<>(), List.of(), Map.of());
    }

    @BeforeEach
    void start() {
        node.start();
    }

    /** Leads, and has written a base. */
    private void ship() {
        ship(request -> request.answer(MemberBackup.HAS_KEY, 0L));
    }

    private void ship(Consumer<SentRequest> peers) {
        node.addMembers(Members.voters(1, 2, 3));
        node.lead();
        backup.start(environment.backup.orElseThrow(), environment.random());
        for (int i = 0; i < 10; i++) {
            node.transport.takeRequests().forEach(peers);
            node.serveReads();
            node.clock.advanceMs(500);
        }
    }

    private List<String> files() throws IOException {
        List<String> names = new ArrayList<>();
        target.list("", "", names::add);
        return names;
    }

    private CompletableFuture<Boolean> stop(boolean isGraceful) {
        CompletableFuture<Boolean> stopped = backup.stop(node.replica.newWorker("caller"), isGraceful);
        node.clock.settle();
        return stopped;
    }

    @Test
    void the_identity_has_the_data_dirs_of_all_members_that_this_one_has_met() {
        assertThat(backup.identity().isRestored()).isFalse();

        record =
                recordOf(Origin.RESTORED).withPeer(2, new KnownDataDir(0, 0x21)).withPeer(3, new KnownDataDir(0, 0));

        assertThat(backup.identity())
                .isEqualTo(new BackupSource.Identity(BareNode.CLUSTER_ID, false, 0x11, Set.of(0x11L, 0x21L), true));
    }

    @Test
    void a_member_is_a_source_once_it_has_the_data_of_its_cluster() {
        assertThat(backup.isReady()).isFalse();
        node.addMembers(Members.voters(1, 2));
        assertThat(backup.isReady()).isTrue();

        BareNode healing = new BareNode(environment, 1);
        MemberBackup ofHealing = new MemberBackup(healing.context, healing.journal(), () -> record);
        healing.start();
        healing.addMembers(Members.voters(1, 2));
        assertThat(ofHealing.isReady()).isFalse();
    }

    @Test
    void the_journal_has_the_state_at_the_start_and_each_later_one() {
        assertThat(requireNonNull(backup.journal().newest()).revision()).isOne();

        node.put(2);

        assertThat(backup.journal().newest()).isEqualTo(new Point(2, 3, node.clock.wallTimeMs(), Point.Timing.LATE));
    }

    @Test
    void a_read_index_is_that_of_a_linearizable_read() {
        node.put(2);

        CompletableFuture<Long> served = backup.readIndex();
        node.serveReads();
        CompletableFuture<Long> failed = backup.readIndex();
        node.failReads(RequestFailure.LEADER_CHANGED);

        assertThat(served).isCompletedWithValue(2L);
        assertThatThrownBy(() -> failed.getNow(0L))
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessage("LEADER_CHANGED");
    }

    @Test
    void a_follower_is_current_for_two_seconds_after_a_read() {
        node.follow(2);
        backup.start(environment.backup.orElseThrow(), environment.random());
        assertThat(backup.isCurrent()).isFalse();

        node.serveReads();
        node.clock.advanceMs(1_999);
        assertThat(backup.isCurrent()).isTrue();
        node.clock.advanceMs(1);
        assertThat(backup.isCurrent()).isFalse();
    }

    @Test
    void only_a_follower_with_a_leader_asks_for_a_report() {
        assertThat(backup.askLeader().getNow(null)).isEmpty();
        node.lead();
        assertThat(backup.isLeader()).isTrue();
        assertThat(backup.askLeader().getNow(null)).isEmpty();

        node.follow(2);
        CompletableFuture<byte[]> answered = backup.askLeader();
        node.transport.takeRequest().answer(REPORT, new byte[] {7});
        CompletableFuture<byte[]> lost = backup.askLeader();
        node.transport.takeRequest().lose();

        assertThat(backup.isLeader()).isFalse();
        assertThat(answered.getNow(null)).containsExactly(7);
        assertThat(lost.getNow(null)).isEmpty();
    }

    @Test
    void a_snapshot_a_hash_and_the_size_are_those_of_the_store() {
        node.put(2);
        node.database.statedSize = new Size(900, 700);

        CompletableFuture<BackupSource.Snapshot> snapshot = backup.openSnapshot();
        node.clock.settle();

        assertThat(snapshot)
                .isCompletedWithValueMatching(opened -> opened.point().revision() == 3);
        assertThat(backup.hash()).isPresent().isEqualTo(StateHash.of(node.view(), node.clock.wallTimeMs()));
        assertThat(backup.sizeBytes()).isEqualTo(700);
    }

    @Test
    void an_overloaded_store_opens_no_snapshot() {
        node.fillStoreQueue();

        assertThatThrownBy(() -> backup.openSnapshot().getNow(null)).hasMessageContaining("too busy");
    }

    @Test
    void the_leader_reports_to_the_others_once_it_has_shipped() {
        assertThat(node.receive(REPORT, true).value()).isEmpty();

        ship();

        assertThat(node.receive(REPORT, true).value()).isNotEmpty();
        assertThat(node.context.registry().scrape())
                .anyMatch(metric -> metric.getMetadata().getName().startsWith("binnacle_backup"));
    }

    @Test
    void a_leader_without_a_key_begins_no_backup_if_another_member_has_one() throws IOException {
        ship(request -> request.answer(MemberBackup.HAS_KEY, 1L));

        assertThat(files()).isEmpty();
    }

    @Test
    void members_that_do_not_answer_do_not_hold_up_a_plain_backup() throws IOException {
        ship(SentRequest::lose);

        assertThat(files()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_a_graceful_stop_ships_the_last_changes(boolean isGraceful) throws IOException {
        ship();
        node.put(1);
        node.clock.advanceMs(2_000);
        node.put(1);
        List<String> before = files();

        assertThat(stop(isGraceful)).isDone();

        assertThat(files().equals(before)).isEqualTo(!isGraceful);
        assertThat(environment.runningWorkers()).doesNotContain("backup", "backup-base");
    }

    @Test
    void a_graceful_stop_waits_three_seconds_for_a_target_that_hangs() {
        ship();
        environment.thread("backup").stall();

        CompletableFuture<Boolean> stopped = stop(true);

        node.clock.advanceMs(2_999);
        assertThat(stopped).isNotDone();
        node.clock.advanceMs(1);
        assertThat(stopped).isCompletedWithValue(false);
    }

    @Test
    void a_stop_closes_the_copy_that_is_being_opened_for_a_base() {
        node.database.hold();
        ship();

        assertThat(stop(false)).isDone();
        node.database.work();
        node.clock.settle();

        assertThat(node.database.closedStateCopyCount)
                .isEqualTo(node.database.stateCopyCount)
                .isOne();
    }

    @Test
    void a_backup_that_has_not_started_stops_at_once() {
        assertThat(stop(true)).isCompletedWithValue(true);
    }
}
