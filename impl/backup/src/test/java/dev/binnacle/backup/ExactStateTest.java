package dev.binnacle.backup;

import static dev.binnacle.backup.Operator.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.store.command.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore gives the state that was asked for, or refuses and says why. */
class ExactStateTest {
    private static final long HOUR_MS = 3_600_000;

    private final VirtualTime time = new VirtualTime();
    private TestTarget target = new TestTarget(time, false);

    private ShippingSetup setup(BackupKey key) {
        ShippingPolicy policy = ShippingPolicy.of(
                ShippingPolicy.INTERVAL, ShippingPolicy.BASE_INTERVAL, RetentionPolicy.DEFAULT, 128 << 20);
        return new ShippingSetup(target, key, policy, KnownTimeline.inMemory());
    }

    private TestStore production() {
        TestStore store = new TestStore(time, 1, setup(Operator.KEY));
        write(store, 10);
        return store;
    }

    private TestStore drill(long id, long clockErrorMs) throws IOException {
        return TestStore.restored(
                time,
                id,
                setup(Operator.KEY),
                operator().find(new Moment.Newest(), "1").replay(),
                clockErrorMs);
    }

    private static void write(TestStore store, int seconds) {
        write(List.of(store), seconds);
    }

    private static void write(List<TestStore> stores, int seconds) {
        for (int second = 0; second < seconds; second++) {
            stores.forEach(store -> store.put("key", "of " + store.identity().writerId()));
            TestStore.shipUntil(stores, stores.get(0).nowMs() + 1000);
        }
    }

    private Operator operator() {
        return new Operator(target, time);
    }

    @Test
    void the_token_of_a_time_restores_the_same_state_although_its_revision_has_later_ones() throws IOException {
        TestStore store = production();
        List<Long> expected = summaryOf(store.view());
        long momentMs = time.nowMs();
        store.apply(new Command.LeaseGrant(1, 60));
        write(store, 300);

        Operator.Restored first = operator().restoreAt(momentMs);

        assertThat(summaryOf(first.view())).isEqualTo(expected);
        assertThat(summaryOf(operator().restore(first.point(), "").view())).isEqualTo(expected);
        assertThat(operator().restoreRevision(first.view().revision()).leases()).hasSize(1);
        assertThatThrownBy(() -> Moment.AtPoint.parse(first.point().token().replaceFirst(":", ":1")))
                .hasMessageContaining("mistyped");
    }

    @ParameterizedTest
    @CsvSource({
        "86400, 5, false",
        "-86400, 5, false",
        "20, 60, false",
        "-20, 60, false",
        "86400, 60, true",
        "-45, 60, true"
    })
    @Tag("full")
    void around_a_wrong_clock_each_time_is_exact_or_refused(long errorSeconds, int seconds, boolean hasTargetClock) {
        target = new TestTarget(time, hasTargetClock);
        TestStore store = production();
        Map<Long, Long> revisions = new TreeMap<>();
        for (int second = 0; second < 120 + seconds; second++) {
            store.setClockError(second >= 60 && second < 60 + seconds ? 1000 * errorSeconds : 0);
            write(store, 1);
            if (second % 5 == 0) {
                revisions.put(time.nowMs(), store.revision());
            }
        }
        write(store, 5);

        List<Long> refused = new ArrayList<>();
        revisions.forEach((timeMs, revision) -> {
            try {
                assertThat(operator().restoreAt(timeMs).view().revision()).isEqualTo(revision);
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("clock").hasMessageContaining("--point");
                refused.add(timeMs);
            }
        });
        assertThat(refused).hasSizeBetween(seconds / 5, seconds / 5 + 9);
    }

    @Test
    void changes_that_are_shipped_late_have_the_time_at_which_they_were_applied() throws IOException {
        TestStore store = production();
        target.setFault(TestTarget.Fault.UNREACHABLE);
        write(store, 30);
        long revision = store.revision();
        long momentMs = time.nowMs();
        write(store, 30);

        target.setFault(TestTarget.Fault.NONE);
        store.ship(5);

        assertThat(operator().restoreAt(momentMs).view().revision()).isEqualTo(revision);
    }

    @Test
    void a_time_among_changes_that_a_member_has_found_after_its_restart_is_refused() {
        TestStore store = production();
        store.put("key", "before the moment, and not shipped");
        long momentMs = time.nowMs() + 1;
        store.skip(HOUR_MS);

        write(store.restart(), 5);

        assertThatThrownBy(() -> operator().restoreAt(momentMs)).hasMessageContaining("recorded late");
    }

    @Test
    void a_time_after_the_end_of_a_backup_is_refused_but_one_of_an_idle_cluster_is_not() throws IOException {
        TestStore store = production();
        store.ship(3600);
        assertThat(operator().restoreAt(time.nowMs() - 600_000).view().revision())
                .isEqualTo(store.revision());

        store.skip(HOUR_MS);

        assertThatThrownBy(() -> operator().restoreAt(time.nowMs())).hasMessageContaining("ends at");
    }

    @Test
    void a_drill_is_not_the_newest_state_once_production_goes_on() throws IOException {
        TestStore production = production();
        production.skip(60_000);
        write(drill(2, 0), 10);
        long duringDrillMs = time.nowMs() - 5_000;
        assertThat(operator().restore(new Moment.Newest(), "").warnings())
                .singleElement()
                .asString()
                .contains("drill");

        write(production, 10);
        assertThatThrownBy(operator()::restoreNewest).hasMessageContaining("choose one with --timeline");
        production.skip(HOUR_MS);
        write(production, 10);

        assertThat(summaryOf(operator().restoreNewest())).isEqualTo(summaryOf(production.view()));
        assertThatThrownBy(() -> operator().restoreAt(duringDrillMs)).hasMessageContaining("at the same time");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_drill_whose_clock_is_ahead_is_not_taken_for_the_newest_state(boolean hasTargetClock) throws IOException {
        target = new TestTarget(time, hasTargetClock);
        TestStore production = production();
        production.skip(60_000);
        write(drill(2, 365 * 24 * HOUR_MS), 10);
        production.skip(2 * HOUR_MS);
        write(production, 10);

        assertThatThrownBy(operator()::restoreNewest).hasMessageContaining("a clock was wrong");
        assertThat(StateFinder.newestTimeline(Catalog.read(target, Operator.KEY), time.nowMs()))
                .hasValueSatisfying(
                        folder -> assertThat(folder.timeline().number()).isEqualTo(1));
    }

    @Test
    void a_second_drill_is_refused_while_production_writes() throws IOException {
        TestStore production = production();
        production.skip(60_000);
        write(drill(2, 0), 10);
        write(production, 10);

        TestStore second = drill(3, 0);
        write(List.of(production, second), 30);

        assertThat(second.status().refusal()).get().asString().contains("another cluster is writing to timeline 1");
        assertThat(Timeline.folderNames(target)).hasSize(2);
    }

    @Test
    void a_forgotten_drill_does_not_stop_the_backup_of_production_after_a_change_of_the_key() throws IOException {
        TestStore production = production();
        production.skip(60_000);
        TestStore drill = drill(2, 0);
        write(drill, 10);

        production = production.restart(setup(Operator.keyOf("later")), 0);
        write(List.of(production, drill), 300);

        assertThat(production.status().refusal()).isEmpty();
        assertThat(production.status().revision()).isGreaterThanOrEqualTo(production.revision() - 1);
        assertThat(drill.status().refusal()).get().asString().contains("another cluster is writing to timeline 3");
    }

    @Test
    void a_target_that_has_lost_the_timeline_gets_no_files_until_it_is_back(@TempDir Path directory)
            throws IOException {
        Path mountPoint = directory.resolve("mnt");
        ShippingPolicy policy = setup(Operator.KEY).policy();
        Path note = directory.resolve("known");
        BackupUrl url = BackupUrl.parse(mountPoint.toString());
        TestStore store =
                new TestStore(time, 1, new ShippingSetup(url.open(), Operator.KEY, policy, KnownTimeline.inFile(note)));
        write(store, 3);
        Files.move(mountPoint, directory.resolve("share"));
        Files.createDirectory(mountPoint);

        write(store, 5);
        assertThat(store.status().isTimelineLost()).isTrue();
        store = store.restart(new ShippingSetup(url.open(), Operator.KEY, policy, KnownTimeline.inFile(note)), 0);
        write(store, 5);
        assertThat(store.status().isTimelineLost()).isTrue();
        assertThat(mountPoint).isEmptyDirectory();

        Files.delete(mountPoint);
        Files.move(directory.resolve("share"), mountPoint);
        store.ship(15);
        assertThat(store.status().isTimelineLost()).isFalse();
        assertThat(summaryOf(new Operator(url.open(), time).restoreNewest())).isEqualTo(summaryOf(store.view()));
    }
}
