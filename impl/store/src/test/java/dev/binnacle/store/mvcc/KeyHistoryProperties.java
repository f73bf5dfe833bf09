package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.mvcc.KeyHistory.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(AlsoWithTinySizes.class)
class KeyHistoryProperties {
    private static final int REVISION_COUNT = 30;

    @Property(tries = 300)
    void a_history_has_just_the_changes_that_no_compaction_has_removed(@ForAll long seed) {
        Random random = new Random(seed);
        List<Change> model = new ArrayList<>(List.of(new Change(1, 0, 1, 1, 1)));
        KeyHistory history = KeyHistory.startingWith(model.getFirst(), 0);

        for (int revision = 2; revision <= REVISION_COUNT; revision++) {
            Change last = model.getLast();
            if (!last.isDelete() && random.nextInt(6) == 0) {
                model.add(new Change(revision, 0, 0, 0, 0));
                history = history.delete(revision, 0);
            } else {
                long created = last.isDelete() ? revision : last.createRevision();
                model.add(new Change(revision, 0, created, last.version() + 1, revision));
                history = history.put(revision, 0, 0, revision);
            }
            if (random.nextInt(4) == 0) {
                model.subList(0, random.nextInt(Math.min(model.size(), 5))).clear();
                long compactRevision = model.getFirst().main();
                history = Objects.requireNonNull(history.compacted(compactRevision));
            }

            assertThat(changesOf(history)).isEqualTo(model);
        }
    }

    private static List<Change> changesOf(KeyHistory history) {
        List<Change> changes = new ArrayList<>();
        for (int index = 0; index < history.size(); index++) {
            changes.add(history.changeAt(index));
        }
        return changes;
    }
}
