package dev.binnacle.replication.healing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the {@link PeerAdmission} of member 1 does about restored clusters and generations. */
class PeerHistoriesTest {
    private static final Release RELEASE = new Release("1.2.0", "1a2b3c4d");
    private static final KnownDataDir UNKNOWN = new KnownDataDir(0, 0);
    private static final KnownDataDir OTHER = new KnownDataDir(0, 0x12);
    private static final KnownDataDir PEER = new KnownDataDir(0, 0x21);
    private static final String URL = "http://127.0.0.2:2380";

    @RegisterExtension
    final LogLines log = new LogLines(PeerAdmission.class);

    private final List<ClusterMember> members = new ArrayList<>();
    private final List<DataLostException> losses = new ArrayList<>();
    private final List<byte[]> written = new ArrayList<>();
    private boolean writes;

    private PeerAdmission admission(Origin origin, int generation, long restoreId) {
        var record = new DataDirRecord(
                0x11,
                generation,
                origin,
                restoreId,
                DataDirRecord.Stage.COMPLETE,
                0,
                new TreeMap<>(),
                List.of(),
                Map.of());
        return new PeerAdmission(record, written::add, Members.peerUrl(1), () -> members, () -> writes, losses::add);
    }

    /** Of member 2, which knows member 1 as {@code expected}. */
    private static byte[] introduction(KnownDataDir expected, long restoreId) {
        return new Introduction(PEER, false, expected, false, URL, restoreId, RELEASE, Lineage.UNKNOWN).encode();
    }

    private List<String> actions() {
        return losses.stream().map(loss -> loss.action().name()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "EMPTY, 0, 0, HEAL",
        "EMPTY, 0, 77, HEAL",
        "EMPTY, 77, 77, HEAL",
        "EARLIER, 0, 0, PAUSE",
        "EMPTY, 77, 0,",
        "RESTORED, 77, 77,"
    })
    void a_member_that_is_known_with_another_data_dir_gives_up_unless_that_was_before_a_restore(
            Origin origin, long restoreId, long restoreIdOfPeer, @Nullable String evidence) {
        assertThat(admission(origin, 0, restoreId).admits(2, introduction(OTHER, restoreIdOfPeer)))
                .isFalse();

        assertThat(actions()).isEqualTo(Stream.ofNullable(evidence).toList());
        assertThat(log.take()).hasSize(evidence == null ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"false, false, PAUSE", "true, false,", "false, true, PAUSE", "true, true,"})
    void a_new_cluster_gives_way_to_a_former_member_only_while_it_has_no_writes(
            boolean ofClients, boolean hasPeer, @Nullable String evidence) {
        writes = ofClients;
        members.addAll(List.of(Members.voter(1), Members.unstarted(2)));
        PeerAdmission admission = admission(Origin.EMPTY, 0, 0);
        if (hasPeer) {
            admission.admits(3, introduction(UNKNOWN, 0));
        }

        assertThat(admission.admits(2, introduction(OTHER, 0))).isFalse();

        assertThat(actions()).isEqualTo(Stream.ofNullable(evidence).toList());
        assertThat(log.take()).hasSize(evidence == null ? 1 : 0).allMatch(line -> line.contains("cluster of its own"));
    }

    @ParameterizedTest
    @CsvSource({"EMPTY, true", "EARLIER, false"})
    void a_member_with_writes_believes_a_member_of_its_own_cluster(Origin origin, boolean hasStarted) {
        writes = true;
        members.add(hasStarted ? Members.voter(2) : Members.unstarted(2));

        admission(origin, 0, 0).admits(2, introduction(OTHER, 0));

        assertThat(actions()).containsExactly("HEAL");
    }

    @Test
    void a_restored_member_believes_a_peer_that_it_has_met_since_the_restore() {
        PeerAdmission admission = admission(Origin.RESTORED, 0, 77);
        assertThat(admission.admits(2, introduction(UNKNOWN, 77))).isTrue();

        assertThat(admission.admits(2, introduction(OTHER, 77))).isFalse();

        assertThat(actions()).containsExactly("HEAL");
    }

    @ParameterizedTest
    @CsvSource({
        "EMPTY, 0, 0, 77, SET_ASIDE",
        "EMPTY, 0, 77, 0,",
        "EMPTY, 1, 0, 77,",
        "EARLIER, 0, 0, 77,",
        "RESTORED, 0, 66, 77,"
    })
    void members_of_different_restores_refuse_each_other_and_only_an_unused_one_gives_up(
            Origin origin, int generation, long restoreId, long restoreIdOfPeer, @Nullable String evidence) {
        assertThat(admission(origin, generation, restoreId).admits(2, introduction(UNKNOWN, restoreIdOfPeer)))
                .isFalse();

        assertThat(actions()).isEqualTo(Stream.ofNullable(evidence).toList());
        assertThat(log.take()).hasSize(evidence == null ? 1 : 0);
    }

    @Test
    void a_member_that_has_seen_its_cluster_run_keeps_its_data_and_reports_the_refusal_once() {
        members.add(Members.voter(3));
        PeerAdmission admission = admission(Origin.EMPTY, 0, 0);

        admission.admits(2, introduction(UNKNOWN, 77));
        admission.admits(2, introduction(UNKNOWN, 77));

        assertThat(losses).isEmpty();
        assertThat(log.take()).singleElement().asString().startsWith("ERROR member 2 is refused, because its data");
    }

    @Test
    void a_member_that_has_met_another_one_keeps_its_data() {
        PeerAdmission admission = admission(Origin.EMPTY, 0, 0);
        assertThat(admission.admits(3, introduction(UNKNOWN, 0))).isTrue();

        assertThat(admission.admits(2, introduction(UNKNOWN, 77))).isFalse();

        assertThat(losses).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, true"})
    void a_member_has_lost_its_data_if_a_peer_knows_a_later_generation(int knownGeneration, boolean isLost) {
        PeerAdmission admission = admission(Origin.EMPTY, 1, 0);

        assertThat(admission.admits(2, introduction(new KnownDataDir(knownGeneration, 0), 0)))
                .isEqualTo(!isLost);
        assertThat(losses).hasSize(isLost ? 1 : 0);
    }

    @Test
    void the_new_data_dir_of_an_applied_generation_is_admitted_and_then_no_other() {
        members.add(Members.voter(2).withNewDataDir());
        PeerAdmission admission = admission(Origin.EMPTY, 0, 0);

        for (long id : List.of(0x22L, 0x23L)) {
            byte[] bytes = new Introduction(
                            new KnownDataDir(1, id), true, UNKNOWN, false, URL, 0, RELEASE, Lineage.UNKNOWN)
                    .encode();
            assertThat(admission.admits(2, bytes)).isEqualTo(id == 0x22);
        }
    }

    @Test
    void the_urls_of_the_peers_are_written_only_when_they_change() {
        PeerAdmission admission = admission(Origin.EMPTY, 0, 0);

        admission.recordRun(1, Members.voters(1, 2), false);
        admission.recordRun(1, Members.voters(1, 2), false);

        assertThat(written).singleElement().isEqualTo(admission.record().encode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no url", "ftp://127.0.0.2:2380"})
    void an_invalid_url_in_an_introduction_is_not_used(String url) {
        assertThat(new Introduction(PEER, false, UNKNOWN, false, url, 0, RELEASE, Lineage.UNKNOWN).urls())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "400, 400", "401, 0"})
    void an_introduction_leaves_out_a_url_of_more_than_400_bytes(int length, int sentLength) {
        byte[] bytes =
                new Introduction(PEER, true, OTHER, false, "u".repeat(length), 77, RELEASE, Lineage.UNKNOWN).encode();

        assertThat(Introduction.decode(bytes))
                .contains(new Introduction(
                        PEER, true, OTHER, false, "u".repeat(sentLength), 77, RELEASE, Lineage.UNKNOWN));
    }
}
