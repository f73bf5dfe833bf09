package dev.binnacle.system.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final Holding LEASE = allowed("lease", Outcome.GOES_ON);

    private static Holding allowed(String name, Outcome outcome) {
        return new Holding(name, Holding.Kind.WATCH, false, () -> outcome, () -> "");
    }

    private static Holding forbidden(Outcome outcome) {
        return new Holding("watch", Holding.Kind.WATCH, true, () -> outcome, () -> "");
    }

    @Test
    void what_goes_on_with_one_of_the_judges_must_go_on() {
        var judges = Map.of(
                "etcd",
                List.of(allowed("watch", Outcome.ERROR)),
                "previous",
                List.of(allowed("watch", Outcome.GOES_ON)));

        assertThat(new Comparison(List.of(allowed("watch", Outcome.GAP)), judges).faults())
                .singleElement()
                .asString()
                .startsWith("watch: gap, but goes on with [previous]");
    }

    @Test
    void what_all_judges_lose_may_be_lost() {
        var judges = Map.of("etcd", List.of(LEASE, allowed("watch", Outcome.SILENT)));

        assertThat(new Comparison(List.of(LEASE, allowed("watch", Outcome.ERROR)), judges).faults())
                .isEmpty();
    }

    @Test
    void a_lease_that_only_a_new_login_has_saved_on_a_judge_may_be_lost() {
        Holding late = new Holding("late", Holding.Kind.LATE_LEASE, false, () -> Outcome.GOES_ON, () -> "");
        List<Holding> tested = List.of(LEASE, allowed("late", Outcome.ERROR));

        assertThat(new Comparison(tested, Map.of("etcd", List.of(LEASE, late))).faults())
                .isEmpty();
    }

    @Test
    void a_late_lease_of_the_tested_store_must_go_on_if_a_judge_has_renewed_it_in_time() {
        Holding late = new Holding("lease", Holding.Kind.LATE_LEASE, false, () -> Outcome.SILENT, () -> "");

        assertThat(new Comparison(List.of(late), Map.of("etcd", List.of(LEASE))).faults())
                .containsExactly("lease: silent, but goes on with [etcd]. ");
    }

    @Test
    void a_new_watch_with_an_old_token_may_be_lost_but_must_withhold_what_is_forbidden() {
        var judges = Map.of("etcd", List.of(LEASE, allowed("watch", Outcome.GOES_ON)));
        Holding lost = new Holding("watch", Holding.Kind.WATCH_WITH_OLD_TOKEN, false, () -> Outcome.SILENT, () -> "");
        Holding leak = new Holding("watch", Holding.Kind.WATCH_WITH_OLD_TOKEN, true, () -> Outcome.GOES_ON, () -> "");

        assertThat(new Comparison(List.of(LEASE, lost), judges).faults()).isEmpty();
        assertThat(new Comparison(List.of(LEASE, leak), judges).faults())
                .containsExactly("watch: has got an event that it may not read");
    }

    @Test
    void an_event_that_the_program_may_not_read_must_be_withheld_although_a_judge_delivers_it() {
        var judges = Map.of("etcd", List.of(LEASE, forbidden(Outcome.GOES_ON)));

        assertThat(new Comparison(List.of(LEASE, forbidden(Outcome.ERROR)), judges).faults())
                .isEmpty();
        assertThat(new Comparison(List.of(LEASE, forbidden(Outcome.GOES_ON)), judges).faults())
                .containsExactly("watch: has got an event that it may not read");
    }

    @Test
    void a_sequence_in_which_nothing_was_judged_fails() {
        var judges = Map.of("etcd", List.of(allowed("lease", Outcome.SILENT), forbidden(Outcome.GOES_ON)));

        assertThat(new Comparison(List.of(LEASE, forbidden(Outcome.ERROR)), judges).faults())
                .singleElement()
                .asString()
                .startsWith("nothing was judged");
    }

    @Test
    void the_tested_store_may_catch_up_after_the_judges_have_finished() {
        var outcome = new AtomicReference<>(Outcome.SILENT);
        var comparison = new Comparison(
                List.of(new Holding("lease", Holding.Kind.LEASE, false, outcome::get, () -> "")),
                Map.of("etcd", List.of(LEASE)));
        assertThat(comparison.lacksNothing()).isFalse();

        outcome.set(Outcome.GOES_ON);

        assertThat(comparison.faults()).isEmpty();
    }
}
