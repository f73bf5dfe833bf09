package dev.binnacle.system.lies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.faults.checks.HistoryCheck;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.liveness.FinalClients;
import dev.binnacle.faults.liveness.LeaseExpiry;
import dev.binnacle.faults.liveness.LockHandover;
import dev.binnacle.faults.liveness.RequestLiveness;
import dev.binnacle.faults.liveness.TimeLimit;
import dev.binnacle.faults.liveness.WatchLiveness;
import dev.binnacle.faults.recording.HistoryRecorder;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.faults.workload.EtcdRequests;
import dev.binnacle.faults.workload.LeaseWorkload;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.system.lies.Omission.Extent;
import dev.binnacle.testing.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients and the checks of a campaign, against a store that withholds or delays what it owes. */
@Tag("full")
class WithholdingStoreTest {
    private static final Path MANUAL = Path.of("../../docs/checking/checks.md");
    private static final long PATIENT_MS = 60_000;
    private static final int SESSIONS_AT_ONCE = 8;

    @TempDir
    Path directory = Path.of("set by JUnit");

    /** A short limit can only add findings here, so the speed of the machine does not matter. */
    @Test
    void a_store_that_stops_to_serve_does_not_pass() throws Exception {
        List<Omission> omissions = List.of(
                new Omission("Event/PUT", Extent.FIRST),
                new Omission("Event/DELETE", Extent.LATER),
                new Omission("Event/PUT", Extent.DELAYED),
                new Omission("Watch/created", Extent.FIRST),
                new Omission("Watch/progress", Extent.DELAYED),
                new Omission("Lock/Lock", Extent.LATER));

        assertThat(passing(omissions, honestCounts(), 1_000)).isEmpty();
    }

    @Test
    @Tag("exhaustive")
    void every_omission_is_found_unless_the_manual_lists_it() throws Exception {
        Map<String, Integer> counts = honestCounts();
        List<Omission> omissions = counts.keySet().stream()
                .flatMap(kind -> Stream.of(Extent.values()).map(extent -> new Omission(kind, extent)))
                .toList();

        assertThat(counts)
                .hasSize(15)
                .allSatisfy((kind, count) -> assertThat(count).as(kind).isGreaterThan(1));
        assertThat(passing(omissions, counts, 5_000)).containsExactlyInAnyOrderElementsOf(listedOmissions());
    }

    /** The rows of the manual's table have kinds in the first column, and extents in the second. */
    private static List<String> listedOmissions() throws IOException {
        return Files.readAllLines(MANUAL).stream()
                .dropWhile(line -> !line.endsWith("# Omissions that pass"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `"))
                .map(row -> row.replace("`", "").split(" ?\\| ", -1))
                .flatMap(cells -> Stream.of(cells[1].split(", ", -1))
                        .flatMap(kind -> Stream.of(cells[2].split(", ", -1)).map(extent -> kind + " " + extent)))
                .toList();
    }

    @Test
    void a_key_that_outlives_its_lease_is_found_although_the_store_lists_no_lease() throws Exception {
        try (Session session = new Session(Omission.NONE, 0, PATIENT_MS);
                RecordedClient client = session.client(0)) {
            session.grant(client, 7);
            session.call(client, EtcdRequest.single(new EtcdRequest.Put(LeaseWorkload.PREFIX + "7", "v", 7)));
            LeaseExpiry expiry = new LeaseExpiry(new FinalClients(session.recorder, session.members, limit(100)), 0);

            expiry.awaitKeysGone(LeaseWorkload.PREFIX);
            expiry.awaitEmptyList(() -> Optional.of(List.of()));

            ValidatorResult result = expiry.addedTo(ValidatorResult.of("leases", RunVerdict.VALID, "", 1));
            assertThat(result.verdict()).isNotEqualTo(RunVerdict.VALID);
            assertThat(result.summary()).containsAnyOf("A key outlived its lease", "could not be read");
        }
    }

    private static TimeLimit limit(long limitMs) {
        return new TimeLimit(limitMs, () -> () -> false);
    }

    private Map<String, Integer> honestCounts() throws Exception {
        try (Session session = new Session(Omission.NONE, 0, PATIENT_MS)) {
            assertThat(session.run()).as("without an omission").isEmpty();
            return session.proxy.counts();
        }
    }

    private List<String> passing(List<Omission> omissions, Map<String, Integer> counts, long limitMs) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(SESSIONS_AT_ONCE)) {
            List<Future<List<String>>> objections = threads.invokeAll(omissions.stream()
                    .<Callable<List<String>>>map(
                            omission -> () -> objections(omission, counts.getOrDefault(omission.kind(), 0), limitMs))
                    .toList());
            List<String> passing = new ArrayList<>();
            for (int index = 0; index < omissions.size(); index++) {
                System.out.println(
                        omissions.get(index) + ": " + objections.get(index).get());
                if (objections.get(index).get().isEmpty()) {
                    passing.add(omissions.get(index).toString());
                }
            }
            return passing;
        }
    }

    /** A watch may get a few events more in one session than in another, so the last one may have to be tried again. */
    private List<String> objections(Omission omission, int total, long limitMs) throws Exception {
        try (Session session = new Session(omission, total, limitMs)) {
            List<String> objections = session.run();
            int sent = session.proxy.counts().getOrDefault(omission.kind(), 0);
            return omission.extent() == Extent.LAST && sent < total ? objections(omission, sent, limitMs) : objections;
        }
    }

    /** A new member behind the proxy, a short load with every kind of request, and the checks after the faults. */
    private final class Session implements AutoCloseable {
        final EtcdCluster cluster = EtcdCluster.ofMembers(1).withDataInMemory();
        final EtcdClient member = new EtcdClient(cluster.leader().clientUri().getPort());
        final Path folder = Files.createTempDirectory(directory, "session");
        final HistoryRecorder recorder = new HistoryRecorder(folder, new RunClock(), new OperationStatistics("load"));
        final WithholdingProxy proxy;
        final RecordedClient.MemberDirectory members;
        final TimeLimit limit;
        final long loadTimeoutMs;

        Session(Omission omission, int total, long limitMs) throws IOException {
            proxy = new WithholdingProxy(member.channel(), omission, total, 10 * limitMs);
            // One member under two names, so that the checks send everything twice.
            members = new RecordedClient.MemberDirectory(
                    () -> List.of("n1", "n2"), name -> new Endpoint("127.0.0.1", proxy.port()));
            limit = limit(limitMs);
            loadTimeoutMs = limitMs;
        }

        RecordedClient client(int number) {
            return new RecordedClient(recorder, members, "load", number, number);
        }

        /** Returns what the checks object to. */
        List<String> run() throws Exception {
            load(0);
            load(1);
            FinalClients clients = new FinalClients(recorder, members, limit);
            RequestLiveness requests = new RequestLiveness(clients);
            List<ValidatorResult> results = new ArrayList<>(List.of(new WatchLiveness(clients).check()));
            requests.sendWrites();
            requests.sendCompaction();
            requests.result().ifPresent(results::add);
            recorder.close();
            results.addAll(HistoryCheck.read(folder).check());
            results.add(new LockHandover(members, recorder.clock(), limit).check());
            results.add(new LockHandover(members, recorder.clock(), limit).check());
            return Stream.concat(
                            recorder.statistics().coverage().gaps().stream(),
                            results.stream()
                                    .filter(result -> result.verdict() != RunVerdict.VALID)
                                    .map(ValidatorResult::summary))
                    .toList();
        }

        private void load(int round) {
            try (RecordedClient client = client(round);
                    RecordedClient watcher = client(round)) {
                long callNs = client.clock().nowNs();
                WatchRecorder stream = WatchRecorder.open(watcher.connection(), "a", "z", 0);
                awaitCreation(stream);
                grant(client, 1 + round);
                for (String key : List.of("a", "b", "c")) {
                    call(client, EtcdRequests.put(key, key + round));
                }
                call(client, EtcdRequests.get("a"));
                call(client, EtcdRequests.ifUnchanged("d" + round, 0, new EtcdRequest.Put("d" + round, "d", 0)));
                call(client, EtcdRequests.delete("a"));
                call(client, new EtcdRequest.Revoke(1 + round));
                watcher.handOver(stream, callNs);
                long revision = member.getPrefix("a").getHeader().getRevision();
                stream.await(revision, loadTimeoutMs); // a compaction would end a watch that is behind
                call(client, new EtcdRequest.Compact(revision - 1));
                WatchRecorder ofCompacted = WatchRecorder.open(watcher.connection(), "a", "z", 2);
                ofCompacted.await(Long.MAX_VALUE, loadTimeoutMs);
                watcher.handOver(ofCompacted, client.clock().nowNs());
            }
        }

        private void awaitCreation(WatchRecorder stream) {
            long endNs = recorder.clock().nowNs() + TimeUnit.MILLISECONDS.toNanos(loadTimeoutMs);
            while (stream.createdNanoTime().isEmpty() && recorder.clock().nowNs() < endNs) {
                stream.await(Long.MAX_VALUE, 10);
            }
        }

        void grant(RecordedClient client, long lease) {
            client.call(new EtcdRequest.Grant(lease), connection -> connection.grant(lease, 3_600, loadTimeoutMs));
        }

        void call(RecordedClient client, EtcdRequest request) {
            client.call(request, connection -> connection.call(request, loadTimeoutMs));
        }

        @Override
        public void close() throws IOException {
            recorder.close();
            proxy.close();
            member.close();
            cluster.close();
        }
    }
}
