package dev.binnacle.faults;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.faults.checks.LaterWritesCheck;
import dev.binnacle.faults.checks.RunChecks;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.host.MachineLoad;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.local.Directories;
import dev.binnacle.local.Shell;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A last phase of a run. Disks are copied one after the other between writes and elections, and later all members
 * stop and the copies return. A majority starts and takes writes before the others do. Then each member is killed in
 * turn, so that every write must survive in majorities with the late members.
 */
final class DisksGoBackPhase {
    private static final String PREFIX = "disks-go-back/";
    private static final String PREFIX_END = "disks-go-back0";
    private static final long CALL_TIMEOUT_MS = 2_000;
    private static final long POLL_INTERVAL_MS = 200;

    /** While a member is missing, the others may have to wait for it. The next step follows after this time. */
    private static final long PATIENCE_MS = 20_000;

    private final CampaignCluster cluster;
    private final RunClock clock;
    private final Random random;
    private final List<String> steps = new ArrayList<>();
    private LaterWritesCheck check = new LaterWritesCheck();
    private int keyCount;

    DisksGoBackPhase(CampaignCluster cluster, RunClock clock, long seed) {
        this.cluster = cluster;
        this.clock = clock;
        this.random = new Random(new SplittableRandom(seed).nextLong()); // close seeds begin alike in Random
    }

    ValidatorResult run(String target) {
        try {
            List<String> members = new ArrayList<>(cluster.members());
            Collections.shuffle(members, random);
            List<String> copied = List.copyOf(
                    new TargetSelector(target).select(members, cluster.leader().orElse("")));
            for (String member : copied) {
                copy(member);
                age();
            }
            goBack(copied);
            members.removeAll(copied);
            members.addAll(0, copied); // the oldest disks first, so that the newest one disagrees with a majority
            if (random.nextInt(4) == 0) {
                Collections.shuffle(members, random);
            }
            startInOrder(members);
            killInTurn(members);
            ValidatorResult result = judge();
            List<Evidence> evidence = new ArrayList<>(result.evidence());
            evidence.add(Evidence.of("The steps were: " + String.join(", ", steps) + "."));
            return result.withEvidence(evidence);
        } catch (IOException e) {
            return ValidatorResult.of(
                    LaterWritesCheck.NAME, RunVerdict.UNKNOWN, "The fault was not completed: " + e.getMessage(), 0);
        }
    }

    /** A stopped process leaves what a snapshot of its volume would have. */
    private void copy(String member) throws IOException {
        steps.add("copy " + member);
        cluster.stopAtOnce(List.of(member));
        try {
            clock.waitMs(POLL_INTERVAL_MS); // for the system calls that are under way
            Shell.run(
                    "cp",
                    "-a",
                    cluster.volume(member).dataDirectory().toString(),
                    copyOf(member).toString());
        } finally {
            cluster.continueAtOnce(List.of(member));
        }
    }

    private Path copyOf(String member) {
        return cluster.directory().resolve("copy-of-" + member);
    }

    private void age() throws IOException {
        if (random.nextInt(3) == 0) {
            String leader = cluster.leader().orElse(cluster.members().get(0));
            kill(leader);
            start(leader);
        }
        if (!write(20 + random.nextInt(60), RecoveryPhase.RECOVERY_MS_MAX)
                || !await(RecoveryPhase.RECOVERY_MS_MAX, () -> notServing().isEmpty())) {
            throw new IOException("the cluster did not serve while its disks were copied");
        }
    }

    private void goBack(List<String> copied) throws IOException {
        steps.add("kill all and bring the copies back");
        cluster.members().forEach(cluster::kill);
        for (String member : copied) {
            Path dataDir = cluster.volume(member).dataDirectory();
            Directories.delete(dataDir);
            Shell.run("mv", copyOf(member).toString(), dataDir.toString());
        }
        check = new LaterWritesCheck();
    }

    /** The new log may end before or after that of a late member. */
    private void startInOrder(List<String> members) throws IOException {
        for (int i = 0; i < members.size(); i++) {
            String member = members.get(i);
            start(member);
            if (i == members.size() / 2) {
                write(random.nextBoolean() ? 1 : 150, RecoveryPhase.RECOVERY_MS_MAX);
            } else if (i > members.size() / 2) {
                await(PATIENCE_MS, () -> read(member));
            }
        }
    }

    /** The leader is not the first, so that it must count a late member before it is lost itself. */
    private void killInTurn(List<String> members) throws IOException {
        List<String> order = new ArrayList<>(members);
        if (order.size() > 1 && cluster.leader().orElse("").equals(order.get(0))) {
            Collections.swap(order, 0, 1);
        }
        for (int i = 0; i < order.size(); i++) {
            kill(order.get(i));
            if (i > 0) {
                start(order.get(i - 1));
            }
            write(1, order.size() > 2 ? PATIENCE_MS : 0);
            order.forEach(this::read);
        }
    }

    private ValidatorResult judge() throws IOException {
        for (String member : cluster.members()) {
            start(member);
        }
        MachineLoad load = MachineLoad.fromNow();
        boolean serves = write(1, RecoveryPhase.RECOVERY_MS_MAX)
                && await(RecoveryPhase.RECOVERY_MS_MAX, () -> notServing().isEmpty());
        List<String> silent = notServing();
        if (serves || check.result().verdict() == RunVerdict.INVALID) {
            return check.result();
        }
        String summary = "After the disks had gone back, "
                + (silent.isEmpty() ? "the cluster" : String.join(" and ", silent)) + " did not serve again.";
        ValidatorResult result = ValidatorResult.of(LaterWritesCheck.NAME, RunVerdict.INVALID, summary, 1);
        return load.isOverloaded() && silent.stream().allMatch(cluster::isRunning)
                ? RunChecks.excused(result, "The machine was busy.")
                : result;
    }

    private void kill(String member) {
        if (cluster.isRunning(member)) {
            steps.add("kill " + member);
            cluster.kill(member);
        }
    }

    private void start(String member) throws IOException {
        if (!cluster.isRunning(member)) {
            steps.add("start " + member);
            cluster.restart(member, true);
        }
    }

    /** Returns whether all writes were confirmed, each within the time. */
    private boolean write(int count, long timeoutMs) {
        int confirmedCount = 0;
        while (confirmedCount < count
                && await(timeoutMs, () -> cluster.members().stream().anyMatch(this::put))) {
            confirmedCount++;
        }
        steps.add("write " + confirmedCount + " of " + count);
        return confirmedCount == count;
    }

    private boolean put(String member) {
        String key = PREFIX + keyCount++;
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return call(
                member,
                () -> check.onWrite(
                        member,
                        key,
                        cluster.client(member)
                                .kv(CALL_TIMEOUT_MS)
                                .put(put)
                                .getHeader()
                                .getRevision()));
    }

    private List<String> notServing() {
        return cluster.members().stream().filter(member -> !read(member)).toList();
    }

    private boolean read(String member) {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(PREFIX))
                .setRangeEnd(ByteString.copyFromUtf8(PREFIX_END))
                .build();
        return call(member, () -> {
            RangeResponse response = cluster.client(member).kv(CALL_TIMEOUT_MS).range(all);
            Map<String, Long> found = new TreeMap<>();
            response.getKvsList().forEach(each -> found.put(each.getKey().toStringUtf8(), each.getModRevision()));
            check.onRead(member, response.getHeader().getRevision(), found);
        });
    }

    private boolean call(String member, Runnable request) {
        if (!cluster.isRunning(member)) {
            return false;
        }
        try {
            request.run();
            return true;
        } catch (StatusRuntimeException e) {
            cluster.client(member).resetConnectBackoff();
            return false;
        }
    }

    private boolean await(long timeoutMs, BooleanSupplier condition) {
        long endNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!condition.getAsBoolean()) {
            if (clock.nowNs() >= endNs || Thread.currentThread().isInterrupted()) {
                return false;
            }
            clock.waitMs(POLL_INTERVAL_MS);
        }
        return true;
    }
}
