package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.lineage.TermSpan;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The member with the flag has the URL of m1, and its log ends with the write at index 10. */
class ForcingTest {
    private static final long CLUSTER_ID = 9;
    private static final long OWN_INDEX = 10;
    private static final List<ClusterMember> FIVE = Members.voters(1, 2, 3, 4, 5);
    private static final InitialData LATER_BACKUP = new InitialData() {
        @Override
        public Optional<String> laterBackup(DataDirRecord record) {
            return Optional.of("the backup is later");
        }
    };

    private final Replies answers = new Replies();
    private List<URI> otherUrls = List.of(Members.peerUrl(2), Members.peerUrl(3));
    private RecordState recordState = RecordState.IN_USE;
    private PartState log = PartState.INTACT;

    private static LogPosition position(long index) {
        return new LogPosition(CLUSTER_ID, 0, new Lineage(List.of(new TermSpan(1, 0x12, 1, index)), index), index);
    }

    private void answer(long id, long clusterId, List<ClusterMember> members, long index) {
        Sender sender = new Sender(id, 0, Map.of(), position(index));
        answers.replies.put(Members.peerUrl(id), new ClusterMembers(clusterId, members, 0, sender));
    }

    private Situation check(InitialData data) {
        var record = DataDirRecord.create(new SplittableRandom(1), 0, DataDirRecord.Origin.EMPTY, otherUrls);
        var identity = new WalIdentity(CLUSTER_ID, 1);
        Findings files = new Findings(recordState, log, PartState.INTACT, record, identity, record.label(), "");
        var own = new LocalFacts(
                new Settings().config(), files, new PeerAddresses(Optional::of), data, new ManualClock());
        return Situation.forced(own, log == PartState.INTACT ? position(OWN_INDEX) : null);
    }

    private boolean allowsForce(InitialData data) throws Exception {
        Verdict verdict = answers.decide(check(data));
        if (verdict.action() == Action.EXIT) {
            throw new StartException(verdict.explanation());
        }
        return verdict.action() == Action.FORCE;
    }

    @Test
    void a_member_asks_its_peers_and_its_own_urls() {
        assertThat(check(InitialData.NONE).urlsToAsk(1))
                .containsExactlyInAnyOrder(Members.peerUrl(1), Members.peerUrl(2), Members.peerUrl(3));
    }

    @Test
    void a_member_without_peers_asks_nobody_and_drops_no_write_of_a_backup() throws Exception {
        otherUrls = List.of();

        assertThat(check(InitialData.NONE).urlsToAsk(1)).isEmpty();
        assertThat(allowsForce(LATER_BACKUP)).isTrue();
    }

    @Test
    void a_member_without_data_asks_nobody_and_drops_no_write_of_a_backup() throws Exception {
        recordState = RecordState.NEW;

        assertThat(check(InitialData.NONE).urlsToAsk(1)).isEmpty();
        assertThat(allowsForce(LATER_BACKUP)).isTrue();
    }

    @Test
    void the_flag_acts_if_nobody_answers() throws Exception {
        assertThat(allowsForce(InitialData.NONE)).isTrue();
    }

    @Test
    void the_flag_has_no_effect_if_this_member_completes_a_majority() throws Exception {
        answer(2, CLUSTER_ID, Members.voters(1, 2, 3), OWN_INDEX + 1);

        assertThat(allowsForce(LATER_BACKUP)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {OWN_INDEX - 1, OWN_INDEX})
    void the_flag_acts_beside_a_minority_without_a_further_write(long index) throws Exception {
        answer(2, CLUSTER_ID, FIVE, index);

        assertThat(allowsForce(InitialData.NONE)).isTrue();
    }

    @Test
    void a_minority_with_a_further_write_stops_the_start() {
        answer(2, CLUSTER_ID, FIVE, OWN_INDEX + 1);

        assertThatThrownBy(() -> allowsForce(InitialData.NONE))
                .hasMessageContaining("the member at " + Members.peerUrl(2) + " has a newer log");
    }

    @Test
    void a_member_without_its_log_completes_no_majority_and_gives_way_to_any_peer() {
        log = PartState.ABSENT;
        answer(2, CLUSTER_ID, Members.voters(1, 2, 3), OWN_INDEX - 1);

        assertThatThrownBy(() -> allowsForce(InitialData.NONE)).hasMessageContaining("has a newer log");
    }

    @Test
    void a_later_backup_stops_the_start_and_both_remedies_are_named() {
        answer(2, CLUSTER_ID, FIVE, OWN_INDEX);

        assertThatThrownBy(() -> allowsForce(LATER_BACKUP))
                .hasMessageContainingAll("the backup is later", "without --backup-url", "remove the flag");
    }

    @Test
    void another_cluster_neither_stops_the_flag_nor_excuses_a_later_backup() throws Exception {
        answer(2, CLUSTER_ID + 1, Members.voters(1, 2, 3), OWN_INDEX + 1);

        assertThat(allowsForce(InitialData.NONE)).isTrue();
        assertThatThrownBy(() -> allowsForce(LATER_BACKUP)).hasMessageContaining("the backup is later");
    }

    @Test
    void a_copy_at_other_urls_is_forced_although_its_original_and_the_backup_are_later() throws Exception {
        answer(2, CLUSTER_ID, Members.voters(2, 3, 4), OWN_INDEX + 1);
        answer(3, CLUSTER_ID, Members.voters(2, 3, 4), OWN_INDEX + 1);

        assertThat(allowsForce(LATER_BACKUP)).isTrue();
    }

    @Test
    void a_copy_is_forced_while_its_original_answers_at_its_advertised_urls() throws Exception {
        answer(1, CLUSTER_ID, Members.voters(1, 2, 3), OWN_INDEX + 1);
        answer(2, CLUSTER_ID, Members.voters(1, 2, 3), OWN_INDEX + 1);

        assertThat(allowsForce(LATER_BACKUP)).isTrue();
    }
}
