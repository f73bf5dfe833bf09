package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.wal.log.WriteAheadLog;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedMemberWriterTest {
    @ParameterizedTest
    @CsvSource({
        "0, 1000, commit 0; 1000 entries; force; commit 7; force",
        "5, 1001, resetTo; commit 5; 1000 entries; force; 1 entries; force; commit 7; force"
    })
    void the_log_is_synced_after_each_thousand_entries_and_after_its_commit_index(
            long startIndex, int count, String expected) {
        List<String> calls = new ArrayList<>();
        var log = (WriteAheadLog) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {WriteAheadLog.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName().equals("append") ? describeAppend(arguments) : method.getName());
                    return null;
                });
        List<Entry> entries = LongStream.rangeClosed(startIndex + 1, startIndex + count)
                .mapToObj(index -> new Entry(index, 1, EntryKind.NOOP, new byte[0]))
                .toList();

        MovedMemberWriter.fill(
                log,
                new SnapshotMeta(startIndex, Math.min(1, startIndex), Membership.EMPTY),
                entries,
                new HardState(1, 0, 7));

        assertThat(String.join("; ", calls)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, EMPTY", "2, EARLIER"})
    void a_member_that_knows_no_other_counts_as_empty_only_before_its_first_election(long term, Origin origin) {
        assertThat(MovedMemberWriter.originOf(List.of(), new HardState(term, 0, 0)))
                .isEqualTo(origin);
    }

    private static String describeAppend(Object[] arguments) {
        return arguments[0] instanceof HardState state
                ? "commit " + state.commitIndex()
                : ((List<?>) arguments[1]).size() + " entries";
    }
}
