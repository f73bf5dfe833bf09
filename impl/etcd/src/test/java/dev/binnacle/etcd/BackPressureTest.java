package dev.binnacle.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.fixture.SteppedHttp2Client;
import dev.binnacle.etcd.fixture.SteppedHttp2Client.Call;
import dev.binnacle.etcd.fixture.SteppedLink;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.seeds.TestSize;
import dev.binnacle.store.mvcc.StoreConfig;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole front end with too little memory for its clients. Time stands still unless a test moves it. */
class BackPressureTest {
    private static final long HEAP_BYTES = 16 << 20;
    private static final int LARGE_BYTES = 200_000;

    private final SteppedServer server =
            new SteppedServer(new ServerConfig.ServerLimits(1 << 20, 128, 1000, 2, HEAP_BYTES), StoreConfig.DEFAULT);
    private final List<SteppedHttp2Client> clients = new ArrayList<>();

    @AfterEach
    void close() {
        clients.forEach(SteppedHttp2Client::close);
    }

    private SteppedHttp2Client connect() {
        clients.add(new SteppedHttp2Client(server));
        settle();
        return clients.getLast();
    }

    private void settle() {
        SteppedHttp2Client.settle(server, clients);
    }

    private void advance(Duration duration) {
        clients.forEach(client -> client.link.advance(duration));
        server.advanceMs(duration.toMillis());
        settle();
    }

    private static PutRequest putOf(String key, int sizeBytes) {
        return PutRequest.newBuilder()
                .setKey(TestServer.utf8(key))
                .setValue(ByteString.copyFrom(new byte[sizeBytes]))
                .build();
    }

    private static Call put(SteppedHttp2Client client, int sizeBytes, String... metadata) {
        return client.call(KVGrpc.getPutMethod(), putOf("k", sizeBytes), metadata);
    }

    private static Call get(SteppedHttp2Client client, String key) {
        return client.call(
                KVGrpc.getRangeMethod(),
                TestServer.rangeRequest(key).toBuilder().setSerializable(true).build());
    }

    private static byte[] jsonPut(int sizeBytes) {
        return ("{\"key\":\"aw==\",\"value\":\"" + "AAAA".repeat(sizeBytes / 4) + "\"}").getBytes(US_ASCII);
    }

    private static List<Call> times(int count, Supplier<Call> start) {
        return Stream.generate(start).limit(count).toList();
    }

    private static void assertServed(List<Call> calls) {
        assertThat(calls).extracting(Call::outcome).containsOnly("OK");
    }

    static LongStream seeds() {
        return Seeds.stream(1, TestSize.of(6));
    }

    /** No timer runs, so calls that waited for each other would stay open. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void the_waits_of_any_load_have_no_cycle_and_end_without_a_refusal(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        server.put("large", "v".repeat(LARGE_BYTES));
        server.put("larger", "v".repeat(2 * LARGE_BYTES));
        IntStream.range(0, random.nextInt(1, 8)).forEach(_ -> connect());
        List<Call> calls = new ArrayList<>();

        for (int round = 0; round < 12; round++) {
            server.requests.isPaused = random.nextInt(3) > 0;
            server.reads.isPaused = random.nextBoolean();
            if (openBytes(calls) < HEAP_BYTES / 5) { // all of them may have to wait in this small heap
                calls.addAll(burst(clients.get(random.nextInt(clients.size())), random));
            }
            calls.get(random.nextInt(calls.size())).cancel();
            clients.stream().filter(_ -> random.nextBoolean()).forEach(SteppedHttp2Client::exchange);
            server.run();
        }
        server.resume(server.requests);
        server.resume(server.reads);
        settle();

        assertThat(calls.stream().map(Call::outcome).distinct()).isSubsetOf("OK", "cancelled");
        assertThat(server.reservedBytes()).isZero();
    }

    private static long openBytes(List<Call> calls) {
        return calls.stream()
                .filter(call -> call.outcome().equals("open"))
                .mapToLong(call -> 1_000 + call.requestBytes())
                .sum();
    }

    private static List<Call> burst(SteppedHttp2Client client, SplittableRandom random) {
        PutRequest swap =
                putOf("large", LARGE_BYTES).toBuilder().setPrevKv(true).build();
        return switch (random.nextInt(8)) {
            case 0 -> times(500, () -> put(client, 10));
            case 1 -> times(100, () -> put(client, random.nextInt(900, 20_000)));
            case 2 -> times(6, () -> put(client, random.nextInt(LARGE_BYTES, 2 * LARGE_BYTES)));
            case 3 -> times(30, () -> get(client, "large"));
            case 4 -> times(10, () -> get(client, "larger"));
            case 5 -> times(12, () -> client.call(KVGrpc.getPutMethod(), swap));
            case 6 -> times(500, () -> get(client, "missing"));
            default -> times(4, () -> client.post("/v3/kv/put", "application/json", jsonPut(LARGE_BYTES)));
        };
    }

    @Test
    void a_large_request_needs_no_further_round_trip_while_there_is_room() {
        SteppedHttp2Client client = connect();
        times(20, () -> put(client, LARGE_BYTES));
        settle();

        Call call = put(client, 1_000_000);
        client.exchange();

        assertThat(call.sentBytes()).isGreaterThan(1_000_000);
    }

    @Test
    void beside_many_idle_connections_only_the_first_large_request_of_an_old_one_needs_a_further_round_trip() {
        SteppedHttp2Client old = connect();
        IntStream.range(0, 20).forEach(_ -> connect());
        Call first = put(old, LARGE_BYTES);
        old.exchange();
        assertThat(first.sentBytes()).isLessThan(LARGE_BYTES);
        settle();

        List<Call> calls = List.of(put(old, LARGE_BYTES), put(clients.getLast(), LARGE_BYTES));
        clients.forEach(SteppedHttp2Client::exchange);

        assertThat(calls).allMatch(call -> call.sentBytes() > LARGE_BYTES);
    }

    @Test
    void pooled_clients_that_do_not_read_their_sockets_keep_no_wide_window_from_others() {
        List<SteppedHttp2Client> pooled =
                Stream.generate(() -> new SteppedHttp2Client(server)).limit(20).toList();
        List<Call> calls =
                pooled.stream().map(client -> put(client, LARGE_BYTES)).toList();
        pooled.getLast().exchange();
        assertThat(calls.getLast().sentBytes())
                .as("the default of HTTP/2, which the settings must not lower")
                .isEqualTo(65_535);
        for (int count = 0; count < 2; count++) {
            pooled.forEach(client -> client.link.advance(Duration.ofSeconds(2)));
            pooled.forEach(client -> client.link.receive());
        }

        Call call = put(connect(), LARGE_BYTES);
        clients.getLast().exchange();

        assertThat(call.sentBytes()).isGreaterThan(LARGE_BYTES);
        pooled.forEach(SteppedHttp2Client::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_request_without_room_stays_with_its_client(boolean isJson) {
        SteppedHttp2Client client = connect();
        byte[] json = jsonPut(LARGE_BYTES);
        Supplier<Call> start = isJson
                ? () -> client.post("/v3/kv/put", "application/json", json, "content-length", "" + json.length)
                : () -> put(client, LARGE_BYTES);
        server.requests.isPaused = true;
        List<Call> first = times(12, start);
        settle();

        List<Call> later = times(30, start);
        settle();

        assertThat(later)
                .allMatch(call -> call.sentBytes() <= 1 << 10 && call.outcome().equals("open"));
        server.resume(server.requests);
        settle();
        assertServed(first);
        assertServed(later);
    }

    @Test
    void small_calls_and_streams_pass_those_that_wait_on_their_connection() {
        SteppedHttp2Client client = connect();
        server.requests.isPaused = true;
        List<Call> puts = Stream.of(times(30, () -> put(client, LARGE_BYTES)), times(1_500, () -> put(client, 1)))
                .flatMap(List::stream)
                .toList();
        settle();
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(TestServer.utf8("w")))
                .build();

        Call watch = client.call(WatchGrpc.getWatchMethod(), create).keepOpen();
        Call health = client.call(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance());
        Call read = get(client, "k");
        settle();

        assertThat(server.memory.of(Share.REQUESTS).hasWaiters()).isTrue();
        assertThat(server.memory.of(Share.CALLS).hasWaiters()).isTrue();
        assertThat(watch.receivedBytes()).isPositive();
        assertServed(List.of(health, read));
        assertThat(puts).extracting(Call::outcome).containsOnly("open");
    }

    @Test
    void watch_streams_take_no_room_from_calls_that_wait() {
        SteppedHttp2Client client = connect();

        times(
                100,
                () -> client.call(WatchGrpc.getWatchMethod(), WatchRequest.getDefaultInstance())
                        .keepOpen());
        settle();

        assertThat(server.memory.of(Share.WAITING).usedBytes())
                .as("the room of waiting calls")
                .isZero();
    }

    @Test
    void a_call_waits_until_its_deadline_and_has_no_effect_then() {
        SteppedHttp2Client client = connect();
        server.requests.isPaused = true;
        List<Call> first = times(12, () -> put(client, LARGE_BYTES));
        Call late = put(client, LARGE_BYTES, "grpc-timeout", "5M");
        settle();
        advance(Duration.ofMinutes(4));
        assertThat(late.outcome()).isEqualTo("open");

        advance(Duration.ofMinutes(1));
        server.resume(server.requests);
        settle();

        assertThat(late.outcome()).isEqualTo("context deadline exceeded");
        assertThat(server.memory.of(Share.WAITING).shortfallCount())
                .as("refusals in the metrics")
                .isOne();
        assertThat(server.member.view().revision()).isEqualTo(1 + first.size());
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void a_client_that_sends_nothing_leaves_room_for_others_and_loses_its_own() {
        SteppedHttp2Client idle = connect();
        List<Call> stalled = times(8, () -> put(idle, LARGE_BYTES).stallAfter(100));
        settle();

        Call other = put(connect(), LARGE_BYTES);
        settle();
        assertThat(other.outcome()).isEqualTo("OK");
        assertThat(stalled).extracting(Call::outcome).containsOnly("open");
        advance(ClientMemory.STALL);

        assertThat(stalled.getFirst().outcome()).isEqualTo("etcdserver: too many requests");
    }

    @Test
    void a_client_that_reads_nothing_loses_its_room() {
        server.put("large", "v".repeat(LARGE_BYTES));
        SteppedHttp2Client client = connect();
        List<Call> unread = times(12, () -> get(client, "large").stopReading());
        Call waiting = get(client, "large");
        settle();
        assertThat(waiting.outcome()).isEqualTo("open");

        advance(ClientMemory.STALL);

        assertThat(unread.getFirst().outcome()).isEqualTo("ENHANCE_YOUR_CALM");
        assertThat(waiting.outcome()).isEqualTo("OK");
    }

    @Test
    void a_write_waits_for_the_room_of_its_response_only_if_that_will_be_large() {
        server.put("large", "v".repeat(LARGE_BYTES));
        server.put("lock/1", "");
        SteppedHttp2Client client = connect();
        times(12, () -> get(client, "large").stopReading());
        settle();

        List<Call> calls = Stream.of("lock/", "large")
                .map(prefix -> TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putOf("k", 1)))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestRange(TestServer.rangeRequest(prefix).toBuilder()
                                        .setRangeEnd(TestServer.utf8(prefix + "~"))))
                        .build())
                .map(txn -> client.call(KVGrpc.getTxnMethod(), txn))
                .toList();
        settle();

        assertThat(calls).extracting(Call::outcome).containsExactly("OK", "open");
    }

    @Test
    void responses_that_share_a_slow_link_are_not_taken_for_stalled() {
        server.put("large", "v".repeat(LARGE_BYTES));
        SteppedHttp2Client client = connect();
        List<Call> calls = times(20, () -> get(client, "large"));

        while (calls.stream().anyMatch(call -> call.outcome().equals("open"))) {
            client.exchange(); // 64 KiB
            client.link.advance(Duration.ofSeconds(1));
            server.advanceMs(1_000);
        }

        assertServed(calls);
    }

    @Test
    void calls_are_refused_only_when_the_waiting_ones_fill_the_free_heap() {
        SteppedHttp2Client client = connect();
        server.requests.isPaused = true;

        List<Call> calls = times(12_000, () -> put(client, 1));
        settle();

        assertThat(calls.stream().filter(call -> call.outcome().equals("open")).count())
                .isGreaterThan(HEAP_BYTES / 2_048);
        assertThat(calls.getLast().outcome()).isEqualTo("etcdserver: too many requests");
        Call other = get(connect(), "k");
        settle();
        assertThat(other.outcome()).isEqualTo("OK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_body_of_http_1_is_not_read_until_it_has_room_and_is_dropped_if_its_client_gives_up(boolean givesUp) {
        byte[] body = jsonPut(1_000_000);
        byte[] head = ("POST /v3/kv/put HTTP/1.1\r\nContent-Length: " + body.length + "\r\n\r\n").getBytes(US_ASCII);
        server.requests.isPaused = true;
        try (SteppedLink first = new SteppedLink(server, 1);
                SteppedLink second = new SteppedLink(server, 1)) {
            first.send(head);
            first.send(body.clone());
            second.send(head);
            assertThat(second.isRead()).isFalse();
            second.send(body);
            if (givesUp) {
                second.closeSendingSide();
            }

            server.resume(server.requests);
            assertThat(first.receive()).asString(US_ASCII).startsWith("HTTP/1.1 200");
            String early = new String(second.receive(), US_ASCII);
            server.run();

            assertThat(early + new String(second.receive(), US_ASCII))
                    .startsWith(givesUp ? "HTTP/1.1 429" : "HTTP/1.1 200");
            assertThat(server.reservedBytes()).isZero();
        }
    }
}
