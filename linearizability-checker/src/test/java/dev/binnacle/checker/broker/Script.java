package dev.binnacle.checker.broker;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a history by hand. Each call follows the one before, unless it is said to overlap it. */
final class Script {
    private final HistoryBuilder builder = new HistoryBuilder();
    private final List<HistorySource.Fault> faults = new ArrayList<>();
    private long nowNs;
    private int client;
    private boolean isFinal;

    static Report judgeQueue(History history, Promise promise, boolean hasAcks, long nodeCount, long futileCount) {
        Map<String, Object> facts =
                Map.of(Brokers.ACKS, hasAcks, Brokers.NODES, nodeCount, Brokers.FUTILE_RECEIVES, futileCount);
        return judge(Brokers.QUEUE, history, promise, facts);
    }

    static Report judgeLog(History history, Promise promise, long nodeCount) {
        return judge(Brokers.LOG, history, promise, Map.of(Brokers.NODES, nodeCount));
    }

    private static Report judge(String model, History history, Promise promise, Map<String, Object> facts) {
        HistorySource.Notes notes =
                new HistorySource.Notes(promise.name(), history.source().notes().faults(), List.of(), false, facts);
        return Checker.report(
                history.withSource(history.source().withModel(model).withNotes(notes)), CheckOptions.defaults());
    }

    /** The anomalies that a report names. */
    static Set<String> headings(Report report) {
        return Stream.of("Lost", "Duplicated", "Reordered", "Invented")
                .filter(heading -> report.sentences().stream().anyMatch(line -> line.startsWith(heading + ": ")))
                .collect(Collectors.toSet());
    }

    static Shape shape(String function, @Nullable Object argument, @Nullable Object result, Outcome outcome) {
        return new Shape(
                function,
                Nil.NIL,
                Objects.requireNonNullElse(argument, Nil.NIL),
                Objects.requireNonNullElse(result, Nil.NIL),
                outcome);
    }

    private Script add(String function, @Nullable Object argument, @Nullable Object result, Outcome outcome) {
        nowNs += 10;
        int call = builder.add(client, nowNs, nowNs + 5, shape(function, argument, result, outcome));
        if (isFinal) {
            builder.markFinal(call);
        }
        return this;
    }

    Script as(int number) {
        client = number;
        return this;
    }

    Script finallyAs(int number) {
        isFinal = true;
        return as(number);
    }

    Script overlapping() {
        nowNs -= 9;
        return this;
    }

    Script fault() {
        faults.add(new HistorySource.Fault("kill n1", nowNs, nowNs + 8));
        return this;
    }

    Script send(String message) {
        return send(message, -1);
    }

    Script send(String message, long offset) {
        return add(Brokers.SEND, message, offset, Outcome.OK);
    }

    Script receive(String message) {
        return add(Brokers.RECEIVE, null, message, Outcome.OK);
    }

    Script ack(String message) {
        return add(Brokers.ACK, message, null, Outcome.OK);
    }

    Script unanswered(String function, @Nullable String argument) {
        return add(function, argument, null, Outcome.UNKNOWN);
    }

    /** @param entries each as in {@code 3:a} */
    Script fetch(long from, String... entries) {
        List<List<Object>> pairs = Stream.of(entries)
                .map(entry -> entry.split(":", -1))
                .map(parts -> List.<Object>of(Long.valueOf(parts[0]), parts[1]))
                .toList();
        return add(Brokers.FETCH, from, pairs, Outcome.OK);
    }

    Script drained() {
        return add(Brokers.DRAINED, null, null, Outcome.OK);
    }

    /** So many messages pass through a queue, one after the other. */
    Script traffic(int count) {
        for (int left = count; left > 0; left--) {
            String message = "t" + nowNs;
            send(message).receive(message).ack(message);
        }
        return this;
    }

    History history() {
        return builder.build(
                HistorySource.of("script", "test").withNotes(new HistorySource.Notes("", faults, List.of())));
    }
}
