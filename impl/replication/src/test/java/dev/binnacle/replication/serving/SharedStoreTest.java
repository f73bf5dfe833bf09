package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.lineage.TermSpan;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.wal.format.WalIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The member m1 runs in the cluster 9 with m2 and m3, and another store answers at the URL of m2. */
class SharedStoreTest {
    private static final long MET_DATA_DIR = 21;
    private static final Lineage ELECTION = new Lineage(List.of(new TermSpan(2, 0x12, 1, 5)), 5);

    private final Replies answers = new Replies();
    private long lastWriteIndex = 5;
    private boolean isCatchingUp;
    private String token = "token";
    private long dataDirId = 23;
    private List<ClusterMember> members = Members.voters(2);

    private Verdict verdict() {
        DataDirRecord record = DataDirRecord.create(new SplittableRandom(1), 0, Origin.EMPTY, List.of())
                .withPeer(2, new KnownDataDir(0, MET_DATA_DIR));
        var own = new LocalFacts(
                new Settings().config(),
                Findings.of(record, new WalIdentity(9, 1)),
                new PeerAddresses(Optional::of),
                InitialData.NONE,
                new ManualClock());
        var table = new MemberTable(Members.voters(1, 2, 3), Set.of());
        return answers.decide(
                Situation.withPeers(own, new LogPosition(9, 0, ELECTION, lastWriteIndex), table, isCatchingUp));
    }

    private Action actionBeside(long clusterId, long restoreId, @Nullable LogPosition position) {
        var dataDirs = members.isEmpty() ? Map.<Long, KnownDataDir>of() : Map.of(2L, new KnownDataDir(0, dataDirId));
        var sender = new Sender(2, ClusterIds.ofToken(token), dataDirs, position);
        answers.replies.put(Members.peerUrl(2), new ClusterMembers(clusterId, members, restoreId, sender));
        return verdict().action();
    }

    private Action actionBesideOrder(boolean isConfirmed) {
        return actionBeside(8, 77, new LogPosition(8, 77, Lineage.UNKNOWN, 3, 0, true, isConfirmed));
    }

    private Action actionBesideWrites(long otherWriteIndex) {
        return actionBeside(8, 0, new LogPosition(8, 0, Lineage.UNKNOWN, otherWriteIndex));
    }

    @Test
    void a_former_member_waits_once_a_client_has_written_under_the_order_of_its_peer() {
        assertThat(actionBesideOrder(false)).isEqualTo(Action.SERVE);
        assertThat(actionBesideOrder(true)).isEqualTo(Action.WAIT);
        assertThat(verdict().explanation()).contains(Members.peerUrl(2).toString(), "may have writes");
    }

    @Test
    void a_store_that_nobody_has_ordered_stops_no_member_with_data() {
        assertThat(actionBesideWrites(3)).isEqualTo(Action.SERVE);
    }

    @Test
    void a_restored_store_with_another_token_or_name_has_only_taken_the_address_over() {
        token = "another";
        assertThat(actionBesideOrder(true)).isEqualTo(Action.SERVE);

        token = "token";
        members = List.of(Members.voter(2).published("other", List.of("http://other:2379")));
        assertThat(actionBesideOrder(true)).isEqualTo(Action.SERVE);
    }

    @Test
    void a_peer_whose_volume_has_gone_back_to_the_beginning_of_this_cluster_replaces_nothing() {
        assertThat(actionBeside(9, 0, new LogPosition(9, 0, ELECTION, 3, 0, true, true)))
                .isEqualTo(Action.SERVE);

        dataDirId = MET_DATA_DIR;
        assertThat(actionBesideOrder(true)).isEqualTo(Action.SERVE);
    }

    @Test
    void a_store_without_writes_gives_way_to_data_but_not_to_another_empty_store() {
        lastWriteIndex = 0;

        assertThat(actionBesideWrites(0)).isEqualTo(Action.SERVE);
        assertThat(actionBesideWrites(3)).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void a_store_without_writes_gives_way_to_a_waiting_member_only_if_that_knows_its_data() {
        lastWriteIndex = 0;
        members = List.of();

        assertThat(actionBeside(8, 0, null)).isEqualTo(Action.SERVE);
        assertThat(actionBesideWrites(3)).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void a_member_that_still_catches_up_does_not_take_its_store_for_empty() {
        lastWriteIndex = 0;
        isCatchingUp = true;

        assertThat(actionBesideWrites(3)).isEqualTo(Action.SERVE);
    }
}
