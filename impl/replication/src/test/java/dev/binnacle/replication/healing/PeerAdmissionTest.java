package dev.binnacle.replication.healing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PeerAdmissionTest {
    private final Side leader = new Side(1, 0x11, 0, Origin.EMPTY);
    private final Side former = new Side(2, 0x21, 0, Origin.EMPTY);

    /** One member with one data dir. */
    private static final class Side {
        final long memberId;
        final PeerAdmission admission;
        final List<ClusterMember> members = new ArrayList<>();
        final List<DataLostException> losses = new ArrayList<>();
        final List<String> writtenRecords = new ArrayList<>();
        boolean isDiskFull;

        Side(long memberId, long dataDirId, int generation, Origin origin) {
            this.memberId = memberId;
            var record = new DataDirRecord(
                    dataDirId,
                    generation,
                    origin,
                    0,
                    DataDirRecord.Stage.COMPLETE,
                    0,
                    new TreeMap<>(),
                    List.of(),
                    Map.of());
            this.admission = new PeerAdmission(
                    record,
                    this::write,
                    URI.create("http://m" + memberId + ":2380"),
                    () -> members,
                    () -> false,
                    losses::add);
        }

        private void write(byte[] bytes) throws IOException {
            if (isDiskFull) {
                throw new IOException("No space left on device");
            }
            writtenRecords.add(new String(bytes, StandardCharsets.UTF_8));
        }

        boolean admits(Side other) {
            return admission.admits(
                    other.memberId, other.admission.introductionFor(memberId, Release.CURRENT, Lineage.UNKNOWN));
        }
    }

    private static ClusterMember published(long memberId) {
        return new ClusterMember(memberId, "m", List.of("http://m:2380"), List.of("http://m:2379"), false);
    }

    @Test
    void the_data_dir_of_a_peer_is_stored_once_at_the_first_contact() {
        assertThat(leader.admits(former)).isTrue();
        assertThat(leader.admits(former)).isTrue();

        assertThat(leader.writtenRecords).singleElement().asString().contains("peer 2 0 21\n");
    }

    @Test
    void a_peer_is_refused_while_its_data_dir_cannot_be_stored() {
        leader.isDiskFull = true;
        assertThat(leader.admits(former)).isFalse();

        leader.isDiskFull = false;
        assertThat(leader.admits(former)).isTrue();
    }

    @Test
    void a_member_with_another_data_dir_is_refused_and_learns_whom_to_ask() {
        leader.admits(former);
        Side emptied = new Side(2, 0x22, 0, Origin.EMPTY);

        assertThat(leader.admits(emptied)).isFalse();
        assertThat(emptied.admits(leader)).isFalse();
        assertThat(emptied.losses)
                .flatExtracting(DataLostException::witnesses)
                .containsExactly(URI.create("http://m1:2380"));
        assertThat(leader.losses).isEmpty();
    }

    @Test
    void an_empty_member_that_has_run_before_is_refused_without_an_earlier_contact() {
        leader.members.add(published(2));

        assertThat(leader.admits(former)).isFalse();
    }

    @Test
    void the_next_generation_is_admitted_and_the_former_one_never_again() {
        leader.admits(former);

        assertThat(leader.admits(new Side(2, 0x22, 1, Origin.EMPTY))).isTrue();
        assertThat(leader.admits(former)).isFalse();
    }

    @Test
    void the_former_generation_is_refused_as_soon_as_its_replacement_is_applied() {
        leader.admits(former);
        leader.members.add(published(2).withNewDataDir());

        assertThat(leader.admits(former)).isFalse();
    }

    @Test
    void a_restored_member_is_refused_but_keeps_its_data() {
        leader.admits(former);
        Side restored = new Side(2, 0x22, 0, Origin.RESTORED);

        assertThat(restored.admits(leader)).isFalse();
        assertThat(restored.losses).isEmpty();
    }

    @Test
    void a_peer_whose_introduction_ends_early_is_refused() {
        byte[] whole = former.admission.introductionFor(1, Release.CURRENT, Lineage.UNKNOWN);

        for (int length = 0; length < whole.length - 1; length++) {
            assertThat(leader.admission.admits(2, Arrays.copyOf(whole, length))).isFalse();
        }
    }

    @Test
    void a_later_release_may_append_fields_to_its_introduction() {
        byte[] whole = former.admission.introductionFor(1, Release.CURRENT, Lineage.UNKNOWN);

        assertThat(leader.admission.admits(2, Arrays.copyOf(whole, whole.length + 9)))
                .isTrue();
    }
}
