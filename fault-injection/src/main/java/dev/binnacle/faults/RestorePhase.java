package dev.binnacle.faults;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The last phase of some runs. An operator restores a snapshot on some members and empties some of the others, in a
 * random order, while the former cluster runs. Then the operator restores those of the others that have another
 * history, but touches no restored member again. In the end all members must have exactly the state of the snapshot.
 */
final class RestorePhase {
    private static final String NAME = "restore";
    private static final ByteString IN_SNAPSHOT = ByteString.copyFromUtf8("restore/in-snapshot");
    private static final ByteString NOT_IN_SNAPSHOT = ByteString.copyFromUtf8("restore/not-in-snapshot");
    private static final long CALL_TIMEOUT_MS = 1_000;
    private static final long SNAPSHOT_TIMEOUT_MS = 30_000;
    private static final long POLL_INTERVAL_MS = 200;
    private static final int PAUSE_MS_MAX = 2_000;

    /** The operator gives the members this long to pass the restored data on. */
    private static final long PATIENCE_MS = 10_000;

    private final CampaignCluster cluster;
    private final RunClock clock;
    private final Random random;
    private final Path snapshot;
    private final List<String> restoreCommand;
    private final List<String> steps = new ArrayList<>();

    RestorePhase(CampaignCluster cluster, RunClock clock, Path launcher, Random random) {
        this.cluster = cluster;
        this.clock = clock;
        this.random = random;
        this.snapshot = cluster.directory().resolve("snapshot.db");
        // The hashes are compared at a revision of the snapshot.
        this.restoreCommand = List.of(launcher.toString(), "restore", snapshot.toString(), "--keep-history");
    }

    ValidatorResult run(String target) {
        try {
            String source = cluster.members().get(0);
            long revision = put(source, IN_SNAPSHOT);
            int hash = hash(source, revision).getHash();
            saveSnapshot(source);
            put(source, NOT_IN_SNAPSHOT);
            restore(target);
            await(
                    RecoveryPhase.RECOVERY_MS_MAX,
                    () -> differences(revision, hash).isEmpty());
            String summary =
                    "All members serve the state of the snapshot after these steps: " + String.join(", ", steps) + ".";
            List<String> violations = differences(revision, hash).stream()
                    .map(difference -> difference + " after these steps: " + String.join(", ", steps) + ".")
                    .toList();
            return ValidatorResult.ofViolations(NAME, summary, cluster.members().size(), violations);
        } catch (IOException | StatusRuntimeException e) {
            return ValidatorResult.of(NAME, RunVerdict.UNKNOWN, "The restore was not made: " + e.getMessage(), 0);
        }
    }

    private void restore(String target) throws IOException {
        List<String> members = new ArrayList<>(cluster.members());
        Collections.shuffle(members, random);
        List<String> restored = List.copyOf(
                new TargetSelector(target).select(members, cluster.leader().orElse("")));
        Collections.shuffle(members, random);
        for (String member : members) {
            if (restored.contains(member)) {
                startAnew(member, true);
            } else if (random.nextInt(3) > 0) {
                startAnew(member, false);
            }
            clock.waitMs(random.nextBoolean() ? 0 : random.nextInt(PAUSE_MS_MAX));
        }
        members.removeAll(restored);
        await(RecoveryPhase.RECOVERY_MS_MAX, () -> cluster.status(restored.get(0)) != null);
        await(
                PATIENCE_MS,
                () -> members.stream().allMatch(member -> problemOf(member).isEmpty()));
        members.removeIf(member -> problemOf(member).isEmpty());
        members.forEach(this::writeToOtherHistory);
        for (String member : members) {
            cluster.kill(member);
            if (historyOf(member).equals(historyOf(restored.get(0)))) {
                cluster.restart(member, true); // it has joined, and was only slow
            } else {
                startAnew(member, true);
            }
        }
    }

    /** The line of the member's record that names its history; nothing if the member has no record yet. */
    private Optional<String> historyOf(String member) throws IOException {
        Path record = cluster.volume(member).dataDirectory().resolve("member/data-dir");
        return Files.exists(record)
                ? Files.readAllLines(record).stream()
                        .filter(line -> line.startsWith("history "))
                        .findFirst()
                : Optional.empty();
    }

    private void startAnew(String member, boolean isRestored) throws IOException {
        steps.add((isRestored ? "restore " : "empty ") + member);
        cluster.startAnew(member, isRestored ? restoreCommand : List.of());
    }

    /** A member that serves other data must not share a log with a restored one, so this write must disappear. */
    private void writeToOtherHistory(String member) {
        try {
            if (!has(member, IN_SNAPSHOT) || has(member, NOT_IN_SNAPSHOT)) {
                put(member, NOT_IN_SNAPSHOT);
            }
        } catch (StatusRuntimeException e) {
            cluster.client(member).resetConnectBackoff(); // it has no majority
        }
    }

    private List<String> differences(long revision, int hash) {
        List<String> differences = new ArrayList<>();
        for (String member : cluster.members()) {
            try {
                problemOf(member)
                        .or(() -> hash(member, revision).getHash() == hash
                                ? Optional.empty()
                                : Optional.of("has another hash at revision " + revision))
                        .ifPresent(problem -> differences.add(member + " " + problem));
            } catch (StatusRuntimeException e) {
                differences.add(member + " returns no hash (" + ErrorClassifier.describe(e.getStatus()) + ")");
            }
        }
        return differences;
    }

    private Optional<String> problemOf(String member) {
        try {
            if (!has(member, IN_SNAPSHOT)) {
                return Optional.of("lacks the restored data");
            }
            return has(member, NOT_IN_SNAPSHOT) ? Optional.of("has a write of another history") : Optional.empty();
        } catch (StatusRuntimeException e) {
            cluster.client(member).resetConnectBackoff();
            return Optional.of("does not serve (" + ErrorClassifier.describe(e.getStatus()) + ")");
        }
    }

    private void await(long timeoutMs, BooleanSupplier condition) {
        long endNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!condition.getAsBoolean()
                && clock.nowNs() < endNs
                && !Thread.currentThread().isInterrupted()) {
            clock.waitMs(POLL_INTERVAL_MS);
        }
    }

    private void saveSnapshot(String member) throws IOException {
        Iterator<SnapshotResponse> chunks =
                cluster.client(member).maintenance(SNAPSHOT_TIMEOUT_MS).snapshot(SnapshotRequest.getDefaultInstance());
        try (OutputStream file = Files.newOutputStream(snapshot)) {
            while (chunks.hasNext()) {
                chunks.next().getBlob().writeTo(file);
            }
        }
    }

    private boolean has(String member, ByteString key) {
        return cluster.client(member)
                        .kv(CALL_TIMEOUT_MS)
                        .range(RangeRequest.newBuilder().setKey(key).build())
                        .getCount()
                > 0;
    }

    /** Returns the revision. */
    private long put(String member, ByteString key) {
        return cluster.client(member)
                .kv(PATIENCE_MS)
                .put(PutRequest.newBuilder().setKey(key).build())
                .getHeader()
                .getRevision();
    }

    private HashKVResponse hash(String member, long revision) {
        return cluster.client(member)
                .maintenance(SNAPSHOT_TIMEOUT_MS)
                .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
    }
}
