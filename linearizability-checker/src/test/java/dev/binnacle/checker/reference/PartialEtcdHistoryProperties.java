package dev.binnacle.checker.reference;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Histories of etcd that lack their beginning, or the revisions of their reads. */
class PartialEtcdHistoryProperties {
    private static final Set<Object> REVISION_FIELDS = Set.of("revision", "at", "compact", "create", "mod");

    @Property(tries = 1)
    void a_read_without_a_revision_passes_if_it_would_with_some_revision(@ForAll Random random) {
        Agreement agreement = new Agreement("etcd with a read without a revision");
        while (agreement.isOpen()) {
            int count = 2 + random.nextInt(7);
            RandomEtcdHistory history =
                    new RandomEtcdHistory(random, count, random.nextInt(3) * 0.2, random.nextInt(count));
            int index = random.nextInt(count);
            EtcdReference.Call read = history.calls.get(index);
            EtcdStore.Response response = read.response();
            if (response != null
                    && response.error().isEmpty()
                    && read.request().f().equals("range")
                    && !read.isSerializable()) {
                LongConsumer setRevision = revision -> history.calls.set(
                        index,
                        new EtcdReference.Call(
                                read.call(),
                                read.end(),
                                read.request(),
                                false,
                                new EtcdStore.Response(revision, "", true, response.results())));
                boolean isValid = LongStream.rangeClosed(1, 2L * count).anyMatch(revision -> {
                    setRevision.accept(revision);
                    return EtcdReference.isLinearizable(history.calls, history.watches, UnaryOperator.identity());
                });
                setRevision.accept(KeyValue.UNSEEN);
                agreement.expect(isValid, check(history.jsonLines()), history::jsonLines);
            }
        }
        agreement.requireBothVerdicts();
    }

    @Property(tries = 1)
    void the_verdict_is_the_same_with_revisions_of_more_than_32_bits(@ForAll Random random) {
        long[] offsets = {(1L << 31) - 4, (1L << 32) - 4, 100_000_000_000_000L, 1L << 62};
        Agreement agreement = new Agreement("etcd with high revisions");
        while (agreement.isOpen()) {
            RandomEtcdHistory history = new RandomEtcdHistory(random, 12, random.nextInt(3) * 0.2, random.nextInt(16));
            history.addWatch(/* isFaulty= */ random.nextInt(4) == 0);
            if (history.calls.stream().skip(2).anyMatch(EtcdFacts::isWrite)) {
                String file = history.jsonLinesFrom(2);
                Verdict low = check(raised(file, 10)).verdict();
                String high = raised(file, offsets[random.nextInt(offsets.length)]);
                if (low != Verdict.UNDECIDED) {
                    agreement.expect(low == Verdict.LINEARIZABLE, check(high), () -> high);
                }
            }
        }
        agreement.requireBothVerdicts();
    }

    /** Adds the offset to every revision of a file, except to 0, which stands for none. */
    private static String raised(String file, long offset) {
        StringBuilder lines = new StringBuilder();
        try {
            JsonReader reader = new JsonReader(new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)));
            for (Optional<Object> line = reader.next(); line.isPresent(); line = reader.next()) {
                lines.append(Notation.json(raised(line.get(), /* isRevision= */ false, offset)))
                        .append('\n');
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return lines.toString();
    }

    private static Object raised(Object value, boolean isRevision, long offset) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((name, field) -> {
                Object meaning = name.equals("value") && map.containsKey("target") ? map.get("target") : name;
                copy.put(name, raised(field, REVISION_FIELDS.contains(meaning), offset));
            });
            return copy;
        } else if (value instanceof List<?> list) {
            return list.stream().map(each -> raised(each, isRevision, offset)).toList();
        }
        return isRevision && value instanceof Long number && number > 0 ? (Object) (number + offset) : value;
    }

    @Property(tries = 1)
    void a_correct_store_passes_from_any_initial_state(@ForAll Random random) {
        Agreement agreement = new Agreement("etcd with an initial state");
        while (agreement.isOpen()) {
            RandomEtcdHistory history = new RandomEtcdHistory(random, 14, random.nextInt(3) * 0.2, -1);
            String file = history.jsonLinesFrom(random.nextInt(8));
            if (history.calls.stream().skip(8).anyMatch(EtcdFacts::isWrite)) {
                agreement.expect(true, check(file), () -> file);
            }
        }
    }

    private static Report check(String file) {
        return Agreement.check(file.getBytes(StandardCharsets.UTF_8), CheckOptions.defaults());
    }
}
