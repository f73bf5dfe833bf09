package dev.binnacle.checker.reference;

import dev.binnacle.checker.reference.EtcdReference.Delivery;
import dev.binnacle.checker.reference.EtcdReference.Event;
import dev.binnacle.checker.reference.EtcdReference.WatchCall;
import dev.binnacle.checker.reference.EtcdStore.StoredKey;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sentences about a watch of etcd, each with the condition under which it is true. */
final class EtcdWatchSentences {
    private static final String EVENT = ": in %, the event of key % at revision # ";

    private EtcdWatchSentences() {}

    static void addTo(SentenceForms<EtcdFacts> forms) {
        addOrder(forms);
        addBounds(forms);
        addChanges(forms);
    }

    private static void addOrder(SentenceForms<EtcdFacts> forms) {
        forms.add(
                "WATCH_ORDERED: in %, an event of revision # follows one of revision #.",
                (facts, parts) -> {
                    List<Long> revisions = facts.watch(parts).events().stream()
                            .map(each -> each.key().mod())
                            .toList();
                    return parts.number(1) < parts.number(2)
                            && revisions.contains(parts.number(2))
                            && revisions.indexOf(parts.number(2)) < revisions.lastIndexOf(parts.number(1));
                });
        forms.add(
                "WATCH_BOOKMARKABLE: in %, an event of revision # follows the progress notification of revision #.",
                (facts, parts) -> parts.number(1) <= parts.number(2)
                        && precedes(facts.watch(parts), isProgress(parts.number(2)), hasEvent(parts.number(1)), 1));
        forms.add(
                "WATCH_BOOKMARKABLE: in %, a progress notification has revision # after an event of revision #.",
                (facts, parts) -> parts.number(1) < parts.number(2)
                        && precedes(facts.watch(parts), hasEvent(parts.number(2)), isProgress(parts.number(1)), 0));
        forms.add(
                "WATCH_ATOMIC: in %, the events of revision # are in two responses.",
                (facts, parts) ->
                        precedes(facts.watch(parts), hasEvent(parts.number(1)), hasEvent(parts.number(1)), 1));
        forms.add(
                "WATCH_UNIQUE" + EVENT + "was delivered twice.",
                (facts, parts) -> events(facts, parts).count() > 1);
    }

    private static Predicate<Delivery> isProgress(long revision) {
        return delivery -> delivery.isProgress() && delivery.revision() == revision;
    }

    private static Predicate<Delivery> hasEvent(long revision) {
        return delivery ->
                delivery.events().stream().anyMatch(each -> each.key().mod() == revision);
    }

    /** Whether a response of the second kind comes at least so many responses after one of the first. */
    private static boolean precedes(
            WatchCall watch, Predicate<Delivery> first, Predicate<Delivery> second, int distance) {
        return watch.deliveries().stream()
                .dropWhile(first.negate())
                .skip(distance)
                .anyMatch(second);
    }

    private static void addBounds(SentenceForms<EtcdFacts> forms) {
        forms.add(
                "WATCH_FILTER: in %, an event has key %, which is outside the watched range.",
                (facts, parts) -> !facts.watch(parts).range().covers(parts.text(1))
                        && facts.watch(parts).events().stream()
                                .anyMatch(each -> parts.is(1, each.key().key())));
        forms.add(
                "WATCH_RESUMABLE: in %, an event of revision # precedes the start revision.",
                (facts, parts) -> parts.number(1) < facts.watch(parts).start()
                        && facts.watch(parts).deliveries().stream().anyMatch(hasEvent(parts.number(1))));
        String compacted = "WATCH_COMPACTED: in %, a response ends the watch because of a compaction to revision #, ";
        forms.add(
                compacted + "%.",
                (facts, parts) -> facts.watch(parts).deliveries().stream()
                                .anyMatch(each -> parts.is(1, each.compacted()))
                        && (EtcdReference.mayBeCompactedTo(facts.history().calls, parts.number(1))
                                ? parts.is(2, "which keeps the start revision")
                                        && parts.number(1) <= facts.watch(parts).start()
                                : parts.is(2, "but no such compaction can have succeeded")));
    }

    private static void addChanges(SentenceForms<EtcdFacts> forms) {
        for (String name : List.of("WATCH_RELIABLE", "WATCH_RESUMABLE")) {
            forms.add(name + EVENT + "was not delivered.", (facts, parts) -> {
                WatchCall watch = facts.watch(parts);
                return watch.range().covers(parts.text(1))
                        && watch.start() <= parts.number(2)
                        && parts.number(2) <= watch.lastDue()
                        && events(facts, parts).findAny().isEmpty()
                        && facts.hasChange(
                                parts.text(1), parts.number(2), (before, after) -> !Objects.equals(before, after));
            });
        }
        addEvent(
                forms,
                "RELIABLE",
                "was delivered, but that revision did not change the key.",
                (event, before, after, parts) -> Objects.equals(before, after));
        addEvent(
                forms,
                "RELIABLE",
                "is a deletion, but the key became %.",
                (event, before, after, parts) ->
                        event.key().version() == 0 && after != null && parts.is(3, EtcdTexts.of(after)));
        addEvent(
                forms,
                "RELIABLE",
                "has %, but the key was deleted.",
                (event, before, after, parts) ->
                        parts.is(3, EtcdTexts.of(event.key())) && before != null && after == null);
        addEvent(
                forms,
                "RELIABLE",
                "has %, but the key became %.",
                (event, before, after, parts) -> differ(event.key(), after, parts));
        addEvent(
                forms,
                "IS_CREATE",
                "is not marked as a creation, but the key was absent.",
                (event, before, after, parts) -> !event.isCreate() && before == null);
        addEvent(
                forms,
                "IS_CREATE",
                "is marked as a creation, but the key was %.",
                (event, before, after, parts) ->
                        event.isCreate() && before != null && parts.is(3, EtcdTexts.of(before)));
        addEvent(
                forms,
                "PREV_KV",
                "has the previous value %, but the key was %.",
                (event, before, after, parts) -> differ(event.previous(), before, parts));
    }

    private static boolean differ(
            @Nullable StoredKey recorded, @Nullable StoredKey correct, SentenceForms.Parts parts) {
        return parts.is(3, EtcdTexts.of(recorded)) && parts.is(4, EtcdTexts.of(correct)) && !parts.is(3, parts.text(4));
    }

    /** A condition on an event and on its key before and after its revision. */
    private interface EventCondition {
        boolean holds(Event event, @Nullable StoredKey before, @Nullable StoredKey after, SentenceForms.Parts parts);
    }

    private static void addEvent(SentenceForms<EtcdFacts> forms, String name, String rest, EventCondition condition) {
        forms.add(
                "WATCH_" + name + EVENT + rest,
                (facts, parts) -> events(facts, parts)
                        .anyMatch(event -> facts.hasChange(
                                parts.text(1),
                                parts.number(2),
                                (before, after) -> condition.holds(event, before, after, parts))));
    }

    private static Stream<Event> events(EtcdFacts facts, SentenceForms.Parts parts) {
        return facts.watch(parts).events().stream()
                .filter(each ->
                        parts.is(1, each.key().key()) && parts.is(2, each.key().mod()));
    }
}
