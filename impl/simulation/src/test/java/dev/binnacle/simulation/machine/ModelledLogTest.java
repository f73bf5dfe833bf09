package dev.binnacle.simulation.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.LogReconciliation;
import dev.binnacle.wal.log.WriteAheadLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The production log on simulated files, under all faults of the disk. Opening it checks it against the model. */
@Tag("full")
class ModelledLogTest {
    private static final WalIdentity IDENTITY = new WalIdentity(1, 1);

    private final SimulationRandom random = new SimulationRandom(Seeds.of(7));
    private ModelledLog disk = new ModelledLog();
    private WriteAheadLog log = open();
    private long lastIndex;

    private WriteAheadLog open() {
        WriteAheadLog opened = disk.open(IDENTITY, () -> {}, () -> true);
        lastIndex = disk.confirmed().lastIndex();
        return opened;
    }

    private void append() {
        lastIndex++;
        log.append(
                new HardState(1, 1, lastIndex - 1), List.of(new Entry(lastIndex, 1, EntryKind.COMMAND, new byte[40])));
    }

    private void crashWhileForcing() {
        disk.files().cutPowerAfter(random.between(0, 2));
        Throwable failure = Assertions.catchThrowable(log::force);
        assertThat(failure == null || failure instanceof WalException).isTrue();
        disk.files().crash(random);
        log = open();
    }

    @Test
    void a_crash_keeps_forced_data_and_may_keep_later_data() {
        for (int life = 0; life < 100; life++) {
            append();
            log.force();
            long forced = lastIndex;
            append();

            crashWhileForcing();

            assertThat(lastIndex).isBetween(forced, forced + 1);
        }
    }

    /** The log may be long enough and still conflict with the snapshot that was installed before the crash. */
    @Test
    void a_log_that_conflicts_with_the_state_restarts_after_it() {
        append();
        append();
        log.force();
        log = open();

        LogReconciliation.reconcile(
                log,
                log.recovered(),
                new LogReconciliation.AppliedState(1, 2, () -> new Membership(List.of(1L), List.of())));

        assertThat(disk.confirmed().base().index()).isEqualTo(1);
        assertThat(disk.confirmed().base().term()).isEqualTo(2);
        assertThat(disk.confirmed().entries()).isEmpty();
    }

    @Test
    void after_a_torn_batch_the_commit_index_has_its_entry() {
        int tornCount = 0;
        for (int life = 1; life <= 300; life++) {
            long before = lastIndex;
            List<Entry> batch = new ArrayList<>();
            for (long index = before + 1; index <= before + 8; index++) {
                batch.add(new Entry(index, life, EntryKind.COMMAND, new byte[100]));
            }
            log.append(new HardState(life, 1, before + batch.size()), batch);

            crashWhileForcing();

            assertThat(disk.confirmed().hardState().commitIndex()).isLessThanOrEqualTo(lastIndex);
            tornCount += lastIndex > before && lastIndex < before + batch.size() ? 1 : 0;
        }
        assertThat(tornCount).isGreaterThan(5);
    }

    @Test
    void a_torn_write_into_a_reused_file_brings_no_old_record_back() {
        int reusedCount = 0;
        for (int life = 0; life < 60; life++) {
            for (int segment = 0; segment < 3; segment++) {
                fillSegment();
                log.recordSnapshot(new SnapshotMeta(lastIndex, 1, Membership.EMPTY), lastIndex - 1);
            }
            List<Path> spare = disk.files().list(SimulatedFiles.DIRECTORY).stream()
                    .filter(file -> file.toString().contains("spare"))
                    .toList();
            long forced = lastIndex;
            IntStream.range(0, random.between(1, 20)).forEach(i -> append());
            reusedCount += spare.stream().allMatch(disk.files()::exists) ? 0 : 1;

            crashWhileForcing();

            assertThat(lastIndex).isGreaterThanOrEqualTo(forced);
        }
        assertThat(reusedCount).isEqualTo(60);
    }

    /** The next append starts a segment. */
    private void fillSegment() {
        IntStream.range(0, 60).forEach(i -> append());
        log.force();
    }

    @Test
    void a_flipped_bit_is_detected_or_harmless() {
        int refusedCount = 0;
        for (int bit = 0; bit < 300; bit++) {
            disk = new ModelledLog();
            log = open();
            for (int i = 0; i < 10; i++) {
                append();
                log.force();
            }
            assertThat(disk.files().flipBit(bit)).isTrue();

            Throwable refusal = Assertions.catchThrowable(this::open);

            if (refusal != null) {
                assertThat(refusal).isInstanceOf(LogDamagedException.class);
                refusedCount++;
            }
        }
        assertThat(refusedCount).as("the other bits are in redundant records").isGreaterThan(150);
    }

    @Test
    void a_full_disk_stops_the_log_without_loss_of_confirmed_data() {
        append();
        log.force();
        disk.files().setFull(true);

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1_000; i++) {
                        append();
                        log.force();
                    }
                })
                .isInstanceOf(WalException.class)
                .hasMessageContaining("free space on this disk");
        disk.files().setFull(false);
        open();

        assertThat(lastIndex).isPositive();
    }

    @Test
    void an_append_that_does_not_fit_on_the_disk_fails() {
        append();
        log.force();
        disk.files().setFull(true);

        assertThatThrownBy(() -> IntStream.range(0, 1_000).forEach(i -> append()))
                .isInstanceOf(WalException.class);
    }

    /** On Linux, the next force after a failed one succeeds, and the lost data is still readable until a restart. */
    @Test
    void data_lost_by_a_failed_force_is_written_again() {
        for (int life = 0; life < 100; life++) {
            append();
            disk.files().failForce(1);
            assertThatThrownBy(log::force).hasMessageContaining("the disk may be failing");
            open();
            long found = lastIndex;

            disk.files().crash(random);
            log = open();

            assertThat(lastIndex).isEqualTo(found);
        }
    }
}
