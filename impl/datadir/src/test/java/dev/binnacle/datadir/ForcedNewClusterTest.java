package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.ForcedNewCluster;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForcedNewClusterTest {
    private static final long SELF = 1;
    private static final int TERM = 4;

    @TempDir
    Path directory;

    private final List<Entry> entries = new ArrayList<>();

    private void change(Kind kind, long memberId) {
        byte[] payload = new ConfigurationChange(kind, memberId, new byte[0]).encode();
        entries.add(new Entry(entries.size() + 1L, TERM, EntryKind.CONFIGURATION, payload));
    }

    private void command() {
        entries.add(new Entry(entries.size() + 1L, TERM, EntryKind.COMMAND, new byte[16]));
    }

    /** Forces a new cluster with the log in {@link #directory} and returns what a restart finds there. */
    private RecoveredLog force() throws StartException {
        RecoveredLog forced;
        try (WriteAheadLog wal = open()) {
            forced = new ForcedNewCluster(wal.recovered(), 0, List.of()).apply(wal);
        }
        try (WriteAheadLog restarted = open()) {
            RecoveredLog found = restarted.recovered();
            assertThat(found.hardState()).isEqualTo(forced.hardState());
            assertThat(found.lastIndex()).isEqualTo(forced.lastIndex());
            return found;
        }
    }

    private WriteAheadLog open() {
        return ChronicleLog.open(WalConfig.of(directory, new WalIdentity(9, SELF)));
    }

    private void write(long commitIndex) {
        try (WriteAheadLog wal = open()) {
            wal.append(new HardState(TERM, 2, commitIndex), entries);
            wal.force();
        }
    }

    private static Membership membershipOf(RecoveredLog log) {
        Membership membership = log.snapshot().membership();
        for (Entry entry : log.entries()) {
            if (entry.kind() == EntryKind.CONFIGURATION) {
                membership = membership.with(ConfigurationChange.decode(entry.payload()));
            }
        }
        return membership;
    }

    @Test
    void the_other_members_are_removed_and_every_entry_counts_as_committed() throws StartException {
        change(Kind.ADD_VOTER, SELF);
        change(Kind.ADD_VOTER, 2);
        change(Kind.ADD_VOTER, 3);
        command();
        write(3);

        RecoveredLog forced = force();

        assertThat(membershipOf(forced)).isEqualTo(new Membership(List.of(SELF), List.of()));
        assertThat(forced.entries().subList(0, 4)).usingRecursiveComparison().isEqualTo(entries);
        assertThat(forced.hardState()).isEqualTo(new HardState(TERM + 1, SELF, forced.lastIndex()));
    }

    @Test
    void the_removals_are_durable_before_the_member_runs_with_them() throws StartException {
        change(Kind.ADD_VOTER, SELF);
        change(Kind.ADD_VOTER, 2);
        write(2);
        List<String> calls = new ArrayList<>();

        try (WriteAheadLog wal = open()) {
            var observed = (WriteAheadLog) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {WriteAheadLog.class}, (proxy, method, arguments) -> {
                        calls.add(method.getName());
                        return method.invoke(wal, arguments);
                    });
            new ForcedNewCluster(wal.recovered(), 0, List.of()).apply(observed);
        }

        assertThat(calls).endsWith("append", "force");
    }

    @Test
    void a_second_start_with_the_flag_changes_nothing() throws StartException {
        change(Kind.ADD_VOTER, SELF);
        change(Kind.ADD_VOTER, 2);
        write(2);
        RecoveredLog first = force();

        assertThat(force().hardState()).isEqualTo(first.hardState());
    }

    @Test
    void a_learner_becomes_the_only_voter() throws StartException {
        change(Kind.ADD_VOTER, 2);
        change(Kind.ADD_LEARNER, SELF);
        write(2);

        assertThat(membershipOf(force())).isEqualTo(new Membership(List.of(SELF), List.of()));
    }

    @Test
    void an_uncommitted_removal_of_this_member_is_dropped() throws StartException {
        change(Kind.ADD_VOTER, SELF);
        change(Kind.ADD_VOTER, 2);
        change(Kind.REMOVE, SELF);
        write(2);

        assertThat(membershipOf(force())).isEqualTo(new Membership(List.of(SELF), List.of()));
    }

    @Test
    void a_removed_member_is_refused() {
        change(Kind.ADD_VOTER, SELF);
        change(Kind.ADD_VOTER, 2);
        change(Kind.REMOVE, SELF);
        write(3);

        assertThatThrownBy(this::force).hasMessageContaining("this member was removed from its cluster");
    }
}
