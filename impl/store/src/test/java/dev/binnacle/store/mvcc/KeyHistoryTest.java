package dev.binnacle.store.mvcc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.mvcc.KeyHistory.Change;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares every history of up to six changes with a list, before and after each compaction. */
class KeyHistoryTest {
    private static final int CHANGE_COUNT_MAX = 6;

    /** Change i is a delete if bit i is set and the key exists. Two changes share each even revision. */
    private static List<Change> changes(int count, int deleteBits) {
        List<Change> changes = new ArrayList<>(List.of(new Change(2, 1, 1, 5, Integer.MAX_VALUE)));
        for (int i = 1; i < count; i++) {
            Change last = changes.get(i - 1);
            long main = 2 + 2L * (i / 2);
            if (last.isDelete()) {
                changes.add(new Change(main, i + 1, main, 1, 100 + i));
            } else if (((deleteBits >> i) & 1) == 1) {
                changes.add(new Change(main, i + 1, 0, 0, 0));
            } else {
                changes.add(new Change(main, i + 1, last.createRevision(), last.version() + 1, 200 + i));
            }
        }
        return changes;
    }

    private static KeyHistory historyOf(List<Change> changes) {
        return extended(KeyHistory.startingWith(changes.get(0), 7), changes.subList(1, changes.size()));
    }

    private static KeyHistory extended(KeyHistory start, List<Change> changes) {
        KeyHistory history = start;
        for (Change change : changes) {
            history = change.isDelete()
                    ? history.delete(change.main(), change.sub())
                    : history.put(change.main(), change.sub(), 7, change.sizeBytes());
        }
        return history;
    }

    private static int indexAt(List<Change> changes, long revision) {
        return (int) changes.stream()
                        .filter(change -> change.main() <= revision)
                        .count()
                - 1;
    }

    private static void assertSame(KeyHistory history, List<Change> changes) {
        assertThat(IntStream.range(0, history.size())
                        .mapToObj(history::changeAt)
                        .toList())
                .isEqualTo(changes);
        Change newest = changes.getLast();
        assertThat(new Change(
                        history.main(), history.sub(), history.createRevision(), history.version(), newest.sizeBytes()))
                .isEqualTo(newest);
        assertThat(history.lease()).isEqualTo(newest.isDelete() ? 0 : 7);
        assertThat(changes).allMatch(each -> history.contains(each.main(), each.sub()));
        assertThat(changes)
                .noneMatch(each -> history.contains(each.main() + 1, each.sub()) || history.contains(each.main(), 0));
        for (long revision = 1; revision <= changes.getLast().main() + 1; revision++) {
            int index = indexAt(changes, revision);
            boolean exists = index >= 0 && !changes.get(index).isDelete();
            assertThat(history.indexAt(revision)).isEqualTo(index);
            assertThat(history.wasCountedAt(revision)).isEqualTo(exists);
            assertThat(revision < history.unchangedSince() || exists == history.isCounted())
                    .isTrue();
        }
    }

    private static void assertCompactions(List<Change> changes) {
        KeyHistory history = historyOf(changes);
        for (long revision = 1; revision <= changes.getLast().main() + 1; revision++) {
            int first = Math.max(0, indexAt(changes, revision));
            first += changes.get(first).isDelete() && changes.get(first).main() < revision ? 1 : 0;
            first = Math.min(first, indexAt(changes, revision - 1) + 1);
            KeyHistory kept = history.compacted(revision);
            if (first == changes.size()) {
                assertThat(kept).isNull();
            } else {
                assertSame(requireNonNull(kept), changes.subList(first, changes.size()));
            }
        }
    }

    @Test
    void a_long_history_keeps_its_changes_through_any_two_compactions() {
        int newest = 100;
        KeyHistory whole = KeyHistory.startingWith(new KeyHistory.Change(1, 0, 1, 1, 1), 0);
        for (int revision = 2; revision <= newest; revision++) {
            whole = whole.put(revision, 0, 0, revision);
        }

        for (int first = 1; first < newest; first += 3) {
            for (int second = first + 1; second <= newest; second += 2) {
                KeyHistory once = Objects.requireNonNull(whole.compacted(first));
                KeyHistory twice = Objects.requireNonNull(once.compacted(second));

                assertThat(IntStream.range(0, twice.size())
                                .mapToObj(twice::changeAt)
                                .toList())
                        .as("after compactions at %d and %d", first, second)
                        .isEqualTo(IntStream.rangeClosed(second, newest)
                                .mapToObj(revision -> new KeyHistory.Change(revision, 0, 1, revision, revision))
                                .toList());
            }
        }
    }

    @Test
    void a_history_is_the_list_of_its_changes_since_the_compaction() {
        Set<List<Change>> all = new LinkedHashSet<>();
        for (int count = 1; count <= CHANGE_COUNT_MAX; count++) {
            for (int deleteBits = 0; deleteBits < (1 << count); deleteBits++) {
                all.add(changes(count, deleteBits));
            }
        }

        assertThat(all).hasSize(32).allSatisfy(KeyHistoryTest::assertCompactions);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1 << 30, 0x40201008})
    void a_history_of_several_pages_goes_on_after_each_compaction(int deleteBits) {
        List<Change> changes = changes(100, deleteBits);
        assertCompactions(changes);
        for (int revision = 2; revision < 66; revision++) {
            KeyHistory kept = requireNonNull(historyOf(changes.subList(0, 70)).compacted(revision));
            assertSame(extended(kept, changes.subList(70, 100)), changes.subList(70 - kept.size(), 100));
        }
    }
}
