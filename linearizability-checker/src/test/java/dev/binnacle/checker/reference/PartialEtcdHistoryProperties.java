package dev.binnacle.checker.reference;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.report.Report;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Histories of etcd that lack their beginning, or the revisions of their reads. */
class PartialEtcdHistoryProperties {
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
