package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.storage.MemoryBackend;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProvisionalRevisionTest {
    @RegisterExtension
    final LogLines log = new LogLines(ProvisionalRevision.class);

    private final BareNode node = new BareNode();

    private ProvisionalRevision start() {
        ProvisionalRevision revision = new ProvisionalRevision(node.context);
        node.start();
        return revision;
    }

    private ProvisionalRevision startRestored() {
        RestoredRevision.markProvisional(node.database);
        return start();
    }

    private Command commandAt(String time) {
        ProvisionalRevision revision = startRestored();
        log.take();
        node.clock.skipMs(Instant.parse(time).toEpochMilli() - node.clock.wallTimeMs());
        return revision.command(node.view());
    }

    @Test
    void a_member_that_was_not_restored_awaits_nothing_and_says_nothing() {
        ProvisionalRevision revision = start();

        node.put(1);

        assertThat(revision.isDue()).isFalse();
        assertThat(log.take()).isEmpty();
    }

    @Test
    void a_restored_member_waits_until_the_revision_is_raised_and_logs_both_once() {
        ProvisionalRevision revision = startRestored();
        node.applyEmptyEntries(1);
        assertThat(revision.isDue()).isTrue();
        assertThat(log.take())
                .containsExactly(
                        "INFO this member was restored, and serves nothing until a leader has raised the revision");

        node.apply(new Command.RaiseRevision(500));
        node.put(1);

        assertThat(revision.isDue()).isFalse();
        assertThat(log.take()).containsExactly("INFO the restored cluster begins at revision 500");
    }

    @Test
    void the_revision_is_raised_to_that_of_the_clock() {
        assertThat(commandAt("2025-01-01T00:00:01Z")).isEqualTo(new Command.RaiseRevision(100_000));
        assertThat(log.take()).isEmpty();
    }

    @Test
    void a_revision_that_is_ahead_of_the_clock_gets_the_usual_bump_and_a_warning() {
        assertThat(commandAt("2025-01-01T00:00:00Z")).isEqualTo(new Command.RaiseRevision(1_000_000_001));
        assertThat(log.take())
                .singleElement()
                .asString()
                .startsWith("WARN the restored revision is ahead of the clock");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void after_a_snapshot_the_revision_is_as_provisional_as_that_of_the_snapshot(boolean isProvisional) {
        ProvisionalRevision revision = isProvisional ? start() : startRestored();
        MemoryBackend snapshot = new MemoryBackend();
        if (isProvisional) {
            RestoredRevision.markProvisional(snapshot);
        }
        snapshot.markApplied(30, 1);

        node.install(snapshot);

        assertThat(revision.isDue()).isEqualTo(isProvisional);
    }

    @Test
    void a_restored_leader_serves_nothing_and_sets_no_version_before_it_has_raised_the_revision() {
        RestoredRevision.markProvisional(node.database);
        StoreService service = node.newService();
        node.start();
        node.addMembers(Members.voters(1));
        node.lead();
        node.applyEmptyEntries(1);
        assertThat(service.mayServeBeforeReady()).isFalse();

        node.commitProposals();
        assertThat(service.mayServeBeforeReady()).isTrue();
        assertThat(service.isReady()).isFalse();
        node.clock.advanceMs(250);
        node.commitProposals();

        assertThat(service.isReady()).isTrue();
        assertThat(node.view().revision()).isEqualTo(1_000_000_001);
    }
}
