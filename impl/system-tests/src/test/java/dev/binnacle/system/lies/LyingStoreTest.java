package dev.binnacle.system.lies;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Delete;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.faults.checks.HistoryCheck;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.recording.HistoryRecorder;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.testing.EtcdCluster;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client, the recorder and the check of a campaign, against a store that changes one field of its responses. */
@Tag("full")
class LyingStoreTest {
    private static final Path MANUAL = Path.of("../../docs/checking/checks.md");
    private static final long TIMEOUT_MS = 60_000;
    private static final long LEASE = 7;

    /** Every kind of request that workloads record. They end at revision 9. */
    private static final List<EtcdRequest> REQUESTS = List.of(
            EtcdRequest.single(new Put("a", "1", LEASE)),
            EtcdRequest.single(new Put("a", "2", LEASE)),
            EtcdRequest.single(new Put("b", "3", LEASE)),
            EtcdRequest.single(new Put("c", "4", LEASE)),
            new Range("a", "z", 0, 2, false),
            new EtcdRequest.Txn(
                    List.of(new EtcdRequest.Compare("a", EtcdRequest.Target.MOD, '=', 3, "")),
                    List.of(
                            new EtcdRequest.Get("a", "z", 2),
                            new Put("a", "5", LEASE),
                            new Delete("b", EtcdRequest.SINGLE)),
                    List.of()),
            EtcdRequest.single(new Delete("c", EtcdRequest.SINGLE)),
            EtcdRequest.single(new Put("d", "6", 0)),
            new EtcdRequest.Revoke(LEASE));

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void every_lie_is_found_unless_the_manual_lists_its_field() throws Exception {
        Map<String, Boolean> isFound = new TreeMap<>();
        try (Store store = new Store()) {
            for (Lie lie : Lie.all()) {
                if (store.proxy.isAffectedBy(lie) && isFound.getOrDefault(lie.field(), true)) {
                    isFound.put(lie.field(), store.run(lie::apply).contains(RunVerdict.INVALID));
                }
            }
        }

        Pattern listed = listedFields();
        List<String> fields = Lie.all().stream().map(Lie::field).distinct().toList();
        System.out.println(fields.size() + " fields, " + isFound.size() + " in a session, "
                + Collections.frequency(isFound.values(), true) + " judged");
        assertThat(fields.stream()
                        .filter(field -> isFound.getOrDefault(field, false)
                                == listed.matcher(field).matches())
                        .map(field -> field
                                + (isFound.getOrDefault(field, false)
                                        ? " is judged, but listed"
                                        : " is neither judged nor listed")))
                .isEmpty();
    }

    /** The first column of the manual's table has names with {@code *} for any text and {@code {a,b}} for a choice. */
    private static Pattern listedFields() throws IOException {
        return Pattern.compile(Files.readAllLines(MANUAL).stream()
                .dropWhile(line -> !line.endsWith("# Lies that pass"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `"))
                .flatMap(row -> Pattern.compile("`(.*?)`")
                        .matcher(row.substring(0, row.indexOf('|', 1)))
                        .results())
                .map(name -> name.group(1)
                        .replace(".", "\\.")
                        .replace("*", ".*")
                        .replace('{', '(')
                        .replace('}', ')')
                        .replace(',', '|'))
                .collect(Collectors.joining("|")));
    }

    /** The last put changes a key that nothing else shows, so only its refusal can be wrong. */
    @Test
    void a_false_refusal_is_found() throws Exception {
        try (Store store = new Store()) {
            Map<Class<? extends Message>, Status> refusals = Map.of(
                    PutResponse.class,
                    Status.NOT_FOUND.withDescription("etcdserver: requested lease not found"),
                    RangeResponse.class,
                    Status.OUT_OF_RANGE.withDescription("etcdserver: mvcc: required revision is a future revision"));
            for (var refusal : refusals.entrySet()) {
                List<RunVerdict> verdicts = store.run((method, response) -> {
                    boolean isEarlierPut = response instanceof PutResponse put
                            && put.getHeader().getRevision() < 10;
                    if (refusal.getKey().isInstance(response) && !isEarlierPut) {
                        throw refusal.getValue().asRuntimeException();
                    }
                    return response;
                });

                assertThat(verdicts).as("%s", refusal).contains(RunVerdict.INVALID);
            }
        }
    }

    /** A member behind the proxy, which has passed a session without a lie. */
    private final class Store implements AutoCloseable {
        final EtcdCluster cluster = EtcdCluster.ofMembers(1);
        final EtcdClient member = new EtcdClient(cluster.leader().clientUri().getPort());
        final LyingProxy proxy = new LyingProxy(member.channel());
        final Endpoint endpoint = new Endpoint("127.0.0.1", proxy.port());
        final MemberClient connection = new MemberClient(endpoint);

        Store() throws Exception {
            assertThat(run((method, response) -> response)).as("forwarded").containsOnly(RunVerdict.VALID);
            assertThat(run((method, response) -> response)).as("repeated").containsOnly(RunVerdict.VALID);
        }

        List<RunVerdict> run(BiFunction<String, Message, Message> lie) throws Exception {
            proxy.startSession(lie);
            var members = new RecordedClient.MemberDirectory(() -> List.of("n1"), name -> endpoint);
            try (HistoryRecorder recorder = new HistoryRecorder(directory, new RunClock(), new OperationStatistics());
                    RecordedClient client = new RecordedClient(recorder, members, "lies", 0, 0)) {
                client.call(new EtcdRequest.Grant(LEASE), _ -> connection.grant(LEASE, 3_600, TIMEOUT_MS));
                REQUESTS.forEach(request -> call(client, request));
                watch(client);
                call(client, new EtcdRequest.Compact(5));
                watch(client);
                call(client, EtcdRequest.single(new Put("e", "7", 0)));
            }
            return HistoryCheck.read(directory).check().stream()
                    .map(ValidatorResult::verdict)
                    .toList();
        }

        private void call(RecordedClient client, EtcdRequest request) {
            EtcdRequest sent = EtcdRequest.askingForPrevious(request);
            client.call(sent, _ -> connection.call(sent, TIMEOUT_MS));
        }

        private void watch(RecordedClient client) {
            long callNs = client.clock().nowNs();
            WatchRecorder stream = WatchRecorder.open(connection, "a", "z", 2);
            assertThat(stream.await(Long.MAX_VALUE, TIMEOUT_MS)).isTrue();
            client.record(new Watch("a", "z", 2, true, stream.close()), callNs);
        }

        @Override
        public void close() {
            connection.close();
            proxy.close();
            member.close();
            cluster.close();
        }
    }
}
