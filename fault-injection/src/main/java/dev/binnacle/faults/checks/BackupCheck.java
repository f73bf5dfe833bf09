package dev.binnacle.faults.checks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.PaddedValue;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Restores random revisions from the continuous backup of a run, and compares them with what its clients have recorded.
 */
public final class BackupCheck {
    private static final String NAME = "backup";
    private static final int RESTORE_COUNT = 10;

    private final NavigableMap<Long, List<Watch.Event>> events = new TreeMap<>();

    // The revision of the store when the request took effect.
    private final Map<Long, Long> grants = new HashMap<>();
    private final Map<Long, Long> revocations = new HashMap<>();

    public BackupCheck(History history) {
        for (Shape shape : history.shapes()) {
            if (shape.argument() instanceof Watch watch && watch.coversAllKeys()) {
                watch.responses()
                        .forEach(response -> events.putAll(response.events().stream()
                                .collect(Collectors.groupingBy(
                                        event -> event.keyValue().mod()))));
            } else if (shape.outcome() == Outcome.OK
                    && shape.result() instanceof EtcdResponse response
                    && response.error().isEmpty()) {
                if (shape.argument() instanceof EtcdRequest.Grant grant) {
                    grants.put(grant.lease(), response.revision());
                } else if (shape.argument() instanceof EtcdRequest.Revoke revoke) {
                    revocations.put(revoke.lease(), response.revision());
                }
            }
        }
    }

    /** The members must have stopped writing to the backup, or never delete from it. */
    public ValidatorResult check(String url, Random random) {
        long known = 1;
        while (events.containsKey(known + 1)) {
            known++;
        }
        List<String> violations = new ArrayList<>();
        try (BackupTarget target = BackupUrl.parse(url).open()) {
            Catalog catalog = Catalog.read(target, BackupKey.NONE);
            List<Run> runs = catalog.timelines().stream()
                    .flatMap(folder -> catalog.runsOf(folder).stream())
                    .toList();
            runs.forEach(run -> run.missingFiles().ifPresent(violations::add));
            List<Map.Entry<Long, Run>> points = new ArrayList<>();
            for (Run run : runs.stream().filter(Run::isRestorable).toList()) {
                LongStream.rangeClosed(
                                run.first().revision(),
                                Math.min(known, run.last().revision()))
                        .forEach(revision -> points.add(Map.entry(revision, run)));
            }
            if (points.size() < RESTORE_COUNT) {
                return ValidatorResult.of(
                        NAME, RunVerdict.UNKNOWN, "The backup has too few of the revisions that watches saw.", 0);
            }
            Collections.shuffle(points, random);
            for (Map.Entry<Long, Run> point : points.subList(0, RESTORE_COUNT)) {
                violations.addAll(differences(point.getKey(), restore(point.getValue(), point.getKey())));
            }
            String summary =
                    RESTORE_COUNT + " of " + points.size() + " revisions were restored to the keys and leases of the"
                            + " history. Timelines: " + catalog.timelines().size() + ", gaps: "
                            + (runs.size() - catalog.timelines().size()) + ".";
            return ValidatorResult.ofViolations(NAME, summary, RESTORE_COUNT, violations);
        } catch (IOException e) {
            return ValidatorResult.of(NAME, RunVerdict.INVALID, String.valueOf(e.getMessage()), 1);
        }
    }

    private static View restore(Run run, long revision) throws IOException {
        MemoryBackend database = new MemoryBackend();
        Replay.to(run, new Moment.AtRevision(revision), ReadOptions.ON_THIS_THREAD)
                .passOn(new StateBuilder(database));
        return KeySpace.open(database, StoreConfig.DEFAULT).view();
    }

    private List<String> differences(long revision, View restored) {
        Map<String, KeyValue> expected = new TreeMap<>();
        events.headMap(revision, true)
                .values()
                .forEach(changes -> changes.forEach(event -> expected.compute(
                        event.keyValue().key(), (key, before) -> event.isPut() ? event.keyValue() : null)));
        List<String> differences = new ArrayList<>();
        RangeQuery all = new RangeQuery(
                KeyRange.all(),
                0,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
        for (MvccKeyValue record : ((Result.Range) restored.range(all).result()).kvs()) {
            KeyValue actual = new KeyValue(
                    new String(record.key(), UTF_8),
                    PaddedValue.fromBytes(ByteString.copyFrom(record.value())),
                    record.createRevision(),
                    record.modRevision(),
                    record.version(),
                    record.lease());
            KeyValue seen = expected.remove(actual.key());
            if (seen == null || !actual.matchesObserved(seen)) {
                differences.add("has " + actual + " in place of " + (seen == null ? "no key" : seen));
            }
            if (record.lease() != 0 && restored.lease(record.lease()) == null) {
                differences.add("lacks the lease of " + actual);
            }
        }
        expected.values().forEach(seen -> differences.add("lacks " + seen));
        for (View.LeaseInfo lease : restored.leases()) {
            if (grants.getOrDefault(lease.leaseId(), 0L) > revision
                    || revocations.getOrDefault(lease.leaseId(), Long.MAX_VALUE) <= revision) {
                differences.add("has lease " + lease.leaseId() + ", which did not exist then");
            }
        }
        return differences.stream()
                .map(difference -> "the restored revision " + revision + " " + difference)
                .toList();
    }
}
