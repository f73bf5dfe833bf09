package dev.binnacle.node.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.store.command.Command;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AutoCompactionTest {
    private static final long MINUTE_MS = 60_000;

    private static BareNode leader(String mode, String retention) {
        BareNode node = new BareNode("auto-compaction-mode=" + mode, "auto-compaction-retention=" + retention);
        var _ = new RevisionCompactor(node.context);
        node.start();
        node.lead();
        return node;
    }

    private static List<Long> proposedWithin(long durationMs, BareNode node) {
        node.clock.advanceMs(durationMs);
        return node.takeCommands().stream()
                .map(command -> ((Command.Compact) command).revision())
                .toList();
    }

    @Test
    void the_revision_mode_keeps_the_newest_revisions_and_checks_every_five_minutes() {
        BareNode node = leader("revision", "3");
        node.put(9);

        assertThat(proposedWithin(5 * MINUTE_MS - 1, node)).isEmpty();
        assertThat(proposedWithin(1, node)).containsExactly(7L);
    }

    @Test
    void nothing_is_proposed_unless_it_removes_something() {
        BareNode node = leader("revision", "3");
        node.put(2);
        assertThat(proposedWithin(5 * MINUTE_MS, node)).isEmpty();

        node.put(7);
        node.apply(new Command.Compact(7));
        assertThat(proposedWithin(5 * MINUTE_MS, node)).isEmpty();
    }

    @Test
    void a_follower_proposes_no_compaction() {
        BareNode node = leader("revision", "3");
        node.put(9);
        node.follow(2);

        assertThat(proposedWithin(5 * MINUTE_MS, node)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"revision", "periodic"})
    void a_retention_of_zero_keeps_everything(String mode) {
        BareNode node = leader(mode, "0");
        node.put(9);

        assertThat(proposedWithin(120 * MINUTE_MS, node)).isEmpty();
    }

    @Test
    void the_periodic_mode_keeps_what_is_younger_than_the_retention_and_compacts_once_in_each_period() {
        BareNode node = leader("periodic", "10s");
        node.put(1);
        node.clock.advanceMs(1_000);
        node.put(1);

        assertThat(proposedWithin(9_999, node)).isEmpty();
        assertThat(proposedWithin(1, node)).containsExactly(2L);
        node.put(1);
        assertThat(proposedWithin(9_999, node)).isEmpty();
        assertThat(proposedWithin(1, node)).containsExactly(3L);
    }

    @Test
    void a_long_retention_is_compacted_every_hour() {
        BareNode node = leader("periodic", "3h");
        node.put(1);

        assertThat(proposedWithin(186 * MINUTE_MS - 1, node)).isEmpty();
        assertThat(proposedWithin(1, node)).containsExactly(2L);
        assertThat(proposedWithin(60 * MINUTE_MS - 1, node)).isEmpty();
        assertThat(proposedWithin(1, node)).containsExactly(2L);
    }

    /** A stalled store takes no samples, so a later period finds none that has just become old enough. */
    @Test
    void a_revision_that_became_old_between_two_compactions_is_kept_for_the_next_one() {
        BareNode node = leader("periodic", "10s");
        node.put(1);
        node.clock.advanceMs(1_000);
        node.put(1);
        node.clock.advanceMs(1_000);
        node.clock.skipMs(9_500);
        assertThat(proposedWithin(0, node)).containsExactly(2L);
        node.clock.advanceMs(1_000);
        node.put(1);
        node.clock.skipMs(8_999);

        assertThat(proposedWithin(0, node)).isEmpty();
        assertThat(proposedWithin(1_000, node)).containsExactly(3L);
    }
}
