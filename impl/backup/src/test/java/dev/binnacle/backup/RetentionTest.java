package dev.binnacle.backup;

import static dev.binnacle.backup.Operator.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.store.command.Command;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is deleted, and what never is. */
@Tag("full")
class RetentionTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final RetentionPolicy TWO_DAYS = RetentionPolicy.of(Duration.ofDays(2));

    private final VirtualTime time = new VirtualTime();
    private TestTarget target = new TestTarget(time, false);

    private ShippingSetup setup(RetentionPolicy retention) {
        // Values of 1,000 bytes need parts.
        ShippingPolicy policy =
                new ShippingPolicy(ShippingPolicy.INTERVAL, Duration.ofHours(6), retention, 500, 1 << 20, 20);
        return new ShippingSetup(target, Operator.KEY, policy, KnownTimeline.inMemory());
    }

    private TestStore storeAfter(Duration duration, RetentionPolicy retention) {
        TestStore store = new TestStore(time, 1, setup(retention));
        run(store, duration);
        return store;
    }

    /** Makes two revisions each hour. */
    private void run(TestStore store, Duration duration) {
        for (long hour = 0; hour < duration.toHours(); hour++) {
            store.put("key", "x".repeat(1000));
            store.put("other", "value");
            store.ship(5);
            store.skip(HOUR.toMillis() - 5_040);
        }
    }

    private Operator operator() {
        return new Operator(target, time);
    }

    @ParameterizedTest
    @CsvSource({"365, false", "365, true", "3, false", "-365, false", "-365, true"})
    void a_wrong_clock_deletes_nothing_of_the_window(int errorDays, boolean hasTargetClock) throws IOException {
        target = new TestTarget(time, hasTargetClock);
        TestStore store = storeAfter(DAY, TWO_DAYS);

        store = store.restart(store.setup(), errorDays * DAY.toMillis());
        run(store, Duration.ofHours(13));
        run(store.restart(store.setup(), 0), Duration.ofHours(7));

        assertThat(operator().restoreRevision(3).revision()).isEqualTo(3);
    }

    @Test
    void the_time_in_which_a_cluster_was_stopped_makes_no_history_old() throws IOException {
        TestStore store = storeAfter(DAY, TWO_DAYS);

        store.skip(100 * DAY.toMillis());
        run(store.restart(), Duration.ofHours(13));

        assertThat(operator().restoreRevision(3).revision()).isEqualTo(3);
    }

    @Test
    void the_last_verified_point_stays_until_a_later_one_is_verified() throws IOException {
        TestStore store = storeAfter(Duration.ofHours(10), TWO_DAYS);
        List<Point> matches = operator().verifySince(0).matches();
        long verified = matches.getLast().revision();

        run(store, Duration.ofDays(4));
        store = store.restart();
        run(store, Duration.ofDays(2));
        assertThat(operator().restoreRevision(verified).revision()).isEqualTo(verified);
        assertThatThrownBy(() -> operator().restoreRevision(100)).hasMessageContaining("cannot restore revision 100");

        assertThat(operator().verifySince(0).problems()).isEmpty();
        run(store, DAY);
        assertThatThrownBy(() -> operator().restoreRevision(verified)).hasMessageContaining("cannot restore");
    }

    @Test
    void daily_weekly_and_monthly_bases_stay_beyond_the_window() throws IOException {
        TestStore store = new TestStore(time, 1, setup(new RetentionPolicy(DAY, 3, 2, 2)));
        for (int day = 0; day < 55; day++) { // from Friday, 15 January
            run(store, DAY);
            store.apply(new Command.Compact(store.revision()));
        }

        Catalog catalog = Catalog.read(target, Operator.KEY);
        List<Run> runs = catalog.runsOf(catalog.timelines().get(0));
        assertThat(runs)
                .extracting(run ->
                        Instant.ofEpochMilli(run.first().timeMs()).toString().substring(5, 10))
                .startsWith("02-01", "03-01", "03-08", "03-09");
        for (Run run : runs) {
            Moment token = Moment.AtPoint.of(run.folder(), run.first());
            assertThat(operator().restore(token, "").view().revision())
                    .isEqualTo(run.first().revision());
        }
        assertThatThrownBy(() -> operator().restoreAt(runs.get(0).first().timeMs() + HOUR.toMillis()))
                .hasMessageContaining("keeps only single states");
    }

    @Test
    void whatever_is_listed_as_restorable_has_all_its_files() throws IOException {
        TestStore store = storeAfter(DAY, new RetentionPolicy(DAY, 5, 0, 0));
        for (int quarter = 0; quarter < 16; quarter++) {
            run(store, Duration.ofHours(6));

            Catalog catalog = Catalog.read(target, Operator.KEY);
            assertThat(Operator.verify(catalog, catalog.timelines().get(0), 0).problems())
                    .isEmpty();
        }
    }

    @Test
    void a_lifecycle_rule_that_is_longer_than_the_retention_hides_nothing() throws IOException {
        TestStore store = storeAfter(DAY, TWO_DAYS);
        for (int hour = 0; hour < 10 * 24; hour++) { // an idle store
            store.ship(3);
            store.skip(HOUR.toMillis());
            target.expire(Duration.ofDays(4));
        }

        assertThat(summaryOf(operator().restoreNewest())).isEqualTo(summaryOf(store.view()));
        run(store.restart(), DAY);
        assertThat(Timeline.folderNames(target)).hasSize(1);
        assertThat(operator().verifySince(0).problems()).isEmpty();
    }

    @Test
    void a_backup_is_found_from_its_bases_and_changes_alone() throws IOException {
        TestStore store = storeAfter(DAY, TWO_DAYS);

        for (String kind : List.of("timelines/", "/writers/", "/alive", "/hashes/")) {
            target.delete(target.namesWith(kind));
        }

        assertThat(summaryOf(operator().restoreNewest())).isEqualTo(summaryOf(store.view()));
    }

    @Test
    void a_retention_that_fails_is_reported_until_it_works_and_changes_are_shipped_meanwhile() throws IOException {
        TestStore store = storeAfter(DAY, TWO_DAYS);

        target.setFault(TestTarget.Fault.DELETES_DENIED);
        run(store, Duration.ofDays(3));
        assertThat(store.status().retentionFailingSeconds()).isGreaterThan(DAY.toSeconds());
        assertThat(summaryOf(operator().restoreNewest())).isEqualTo(summaryOf(store.view()));

        target.setFault(TestTarget.Fault.NONE);
        run(store, Duration.ofHours(3));
        assertThat(store.status().retentionFailingSeconds()).isZero();
        assertThatThrownBy(() -> operator().restoreRevision(3)).hasMessageContaining("cannot restore");
    }

    @Test
    void a_shorter_retention_frees_a_full_target() throws IOException {
        TestStore store = storeAfter(Duration.ofDays(4), RetentionPolicy.DEFAULT);
        target.fill();

        store = store.restart(setup(RetentionPolicy.of(DAY)), 0);
        run(store, Duration.ofHours(2));

        assertThat(summaryOf(operator().restoreNewest())).isEqualTo(summaryOf(store.view()));
        assertThat(operator().verifySince(0).problems()).isEmpty();
    }

    @Test
    void a_drill_with_a_shorter_retention_does_not_shorten_the_timeline_of_production() throws IOException {
        storeAfter(Duration.ofDays(4), RetentionPolicy.DEFAULT);
        Replay newest = operator().find(new Moment.Newest(), "").replay();

        run(TestStore.restored(time, 2, setup(RetentionPolicy.of(DAY)), newest, 0), Duration.ofHours(8));

        assertThat(Timeline.folderNames(target)).hasSize(2);
        assertThat(operator().restoreRevision(3).revision()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 365, -365})
    void the_timeline_of_a_drill_is_kept_for_the_window_and_then_deleted_whatever_its_clock(int errorDays)
            throws IOException {
        TestStore production = storeAfter(Duration.ofDays(3), TWO_DAYS);
        Replay newest = operator().find(new Moment.Newest(), "").replay();
        run(TestStore.restored(time, 2, setup(TWO_DAYS), newest, errorDays * DAY.toMillis()), HOUR);

        run(production, DAY);
        assertThat(Timeline.folderNames(target)).hasSize(2);
        run(production, Duration.ofDays(2));
        assertThat(target.namesWith("000002-")).isEmpty();
    }
}
