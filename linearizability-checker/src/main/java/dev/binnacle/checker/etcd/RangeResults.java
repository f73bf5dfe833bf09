package dev.binnacle.checker.etcd;

import dev.binnacle.checker.etcd.EtcdRequest.Content;
import dev.binnacle.checker.etcd.EtcdRequest.Get;
import dev.binnacle.checker.etcd.EtcdRequest.Selection;
import dev.binnacle.checker.etcd.EtcdResponse.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applies the options of a read to the keys of its range: first the filters, then the order, then the limit. */
final class RangeResults {
    private RangeResults() {}

    /**
     * Returns the correct result. Where etcd leaves a choice, it is the one that was observed.
     *
     * @param range all keys of the range, in ascending order
     */
    static Result of(Get get, Collection<KeyValue> range, List<KeyValue> observed) {
        if (get.content() == Content.COUNT_ONLY) {
            return new Result(List.of(), range.size(), 0, null, false);
        }
        Collection<KeyValue> selected = get.selection().equals(Selection.ALL)
                ? range
                : range.stream()
                        .filter(get.selection()::includes)
                        .sorted(order(get.selection(), observed))
                        .toList();
        // Since etcd 3.7, a read of only keys may leave out their leases.
        boolean omitsLeases = get.content() == Content.KEYS_ONLY
                && !observed.isEmpty()
                && observed.stream().allMatch(each -> each.lease() == 0);
        List<KeyValue> listed = new ArrayList<>();
        for (KeyValue each : selected) {
            if (get.limit() > 0 && listed.size() == get.limit()) {
                break;
            }
            listed.add(
                    get.content() == Content.KEYS_ONLY
                            ? new KeyValue(
                                    each.key(),
                                    "",
                                    each.create(),
                                    each.mod(),
                                    each.version(),
                                    omitsLeases ? 0 : each.lease())
                            : each);
        }
        return new Result(listed, range.size(), 0, null, listed.size() < selected.size());
    }

    private static Comparator<KeyValue> order(Selection selection, List<KeyValue> observed) {
        EtcdRequest.Target target = selection.sortTarget();
        Comparator<KeyValue> ascending = target == null
                ? Comparator.comparing(KeyValue::key)
                : switch (target) {
                    case CREATE -> Comparator.comparingLong(KeyValue::create);
                    case MOD -> Comparator.comparingLong(KeyValue::mod);
                    case VERSION -> Comparator.comparingLong(KeyValue::version);
                    case LEASE -> Comparator.comparingLong(KeyValue::lease);
                    case VALUE -> Comparator.comparing(KeyValue::value);
                };
        Map<String, Integer> positions = new HashMap<>();
        observed.forEach(each -> positions.putIfAbsent(each.key(), positions.size()));
        return (selection.isDescending() ? ascending.reversed() : ascending)
                .thenComparingInt(each -> positions.getOrDefault(each.key(), Integer.MAX_VALUE));
    }
}
