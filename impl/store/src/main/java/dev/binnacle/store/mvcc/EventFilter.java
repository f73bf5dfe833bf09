package dev.binnacle.store.mvcc;

import dev.binnacle.store.KeyRange;
import java.util.Arrays;
import java.util.Comparator;

/** The events that a watch wants. Watches whose filters compare as equal can share their responses. */
public record EventFilter(KeyRange keys, boolean wantsPuts, boolean wantsDeletes, boolean wantsPrevious)
        implements Comparable<EventFilter> {
    private static final Comparator<EventFilter> ORDER = Comparator.<EventFilter, byte[]>comparing(
                    filter -> filter.keys.key(), Arrays::compareUnsigned)
            .thenComparing(filter -> filter.keys.end(), Arrays::compareUnsigned)
            .thenComparing(EventFilter::wantsPuts)
            .thenComparing(EventFilter::wantsDeletes)
            .thenComparing(EventFilter::wantsPrevious);

    public boolean wants(boolean isDelete) {
        return isDelete ? wantsDeletes : wantsPuts;
    }

    /** The later of the two revisions, as far as their kinds of events are wanted; 0 if none is. */
    long newestOf(long putAt, long deletedAt) {
        return Math.max(wantsPuts ? putAt : 0, wantsDeletes ? deletedAt : 0);
    }

    /** The first key decides first. */
    @Override
    public int compareTo(EventFilter other) {
        return ORDER.compare(this, other);
    }
}
