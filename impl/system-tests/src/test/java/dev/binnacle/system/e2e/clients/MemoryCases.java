package dev.binnacle.system.e2e.clients;

import static dev.binnacle.system.e2e.clients.Outcome.ERROR;
import static dev.binnacle.system.e2e.clients.Outcome.GOES_ON;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.refusal.Refusal;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Refusals of a member with a heap of 96 MiB, of which a plain client fills one share. */
final class MemoryCases {
    /** Small enough for a response that is not sent in parts, and too large for the reserve of a share. */
    private static final int VALUE_BYTES = 200_000;

    /** Any client may send so much of a request before it has room, and its renewals take far less. */
    private static final int BEGINNING_BYTES = 32 << 10;

    private MemoryCases() {}

    /** The real clients wait for room. Only one that opens calls without end is refused. */
    static void tooManyRequests(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        Request<?> put = Request.put("large", 1_000_000);
        byte[] unfinished = ("POST /v3/kv/put HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + (VALUE_BYTES + 1)
                        + "\r\n\r\n" + " ".repeat(VALUE_BYTES))
                .getBytes(UTF_8);
        List<Socket> sockets = connect(trial, 100);
        for (Socket socket : sockets) {
            try {
                socket.getOutputStream().write(unfinished);
            } catch (IOException refused) {
                socket.close();
            }
        }
        Waits.until(
                "the share is full",
                () -> Files.readString(trial.members.log(0)).contains("\"share\":\"requests\""));
        Map<Link, Long> earlierBytes = trial.links().stream().collect(Collectors.toMap(link -> link, Link::sentBytes));
        var waiting = programs.call(put);
        for (var earlier : earlierBytes.entrySet()) {
            Link link = earlier.getKey();
            Waits.until(
                    link.driver.client + " has begun its put",
                    () -> link.sentBytes() >= earlier.getValue() + BEGINNING_BYTES);
        }
        trial.expectNoSpinning();
        close(sockets);
        waiting.expect(GOES_ON);

        PlainClient filler = trial.plainClient(0).withHeader("token", "t".repeat(VALUE_BYTES));
        for (int i = 0; i < 300; i++) {
            filler.open(KVGrpc.getPutMethod());
        }
        filler.start(Request.put("k", 1)).requireEnd(Refusal.TOO_MANY_REQUESTS, "too many requests");
        programs.put("k").expect(GOES_ON);
        held.expect(GOES_ON);
    }

    /** Reads and writes of keys would wait. */
    static void responseNotRead(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        trial.administer(
                AuthGrpc.getUserAddMethod(), "name: '" + "u".repeat(VALUE_BYTES) + "' options { no_password: true }");
        var list = new Request<>(AuthGrpc.getUserListMethod(), "");
        PlainClient filler = trial.plainClient(0);
        for (int i = 0; i < 400; i++) {
            filler.start(list);
        }
        PlainClient probe = trial.plainClient(0);
        Waits.until("the share is full", () -> probe.start(list).next().isEmpty());

        trial.expectNoSpinning();
        programs.call(list).expectError("no memory for its response");
        held.expect(GOES_ON);
    }

    static void responseTooLarge(Trial trial) throws Exception {
        for (int first = 0; first < 6000; first += 120) {
            trial.administer(
                    KVGrpc.getTxnMethod(),
                    IntStream.range(first, first + 120)
                            .mapToObj(key -> "success { request_put { key: 'many/" + key + "' } }")
                            .collect(Collectors.joining()));
        }
        Programs programs = trial.programs();
        var held = programs.hold("app");
        String range = "success { request_range { key: 'many/' range_end: 'many0' keys_only: true } }";
        programs.call(new Request<>(KVGrpc.getTxnMethod(), range.repeat(128))).expectError("response is too large");
        held.expect(GOES_ON);
    }

    static void tooManyWatches(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        Waits.until("a new stream is refused", () -> !fillWithWatches(trial.plainClient(0)));
        String key = "k".repeat(20_000);
        long revision = trial.write(key, 1);
        programs.beginWatch(key, revision, false).expectError("too many watches");
        trial.programs().beginWatch(key, revision, false).expectError("too many watches");
        held.expect(GOES_ON);
    }

    /** Takes all that one connection gets. Returns false if that is not even a stream. */
    private static boolean fillWithWatches(PlainClient filler) throws Exception {
        var stream = filler.open(WatchGrpc.getWatchMethod());
        for (int keyBytes = 64 << 10; keyBytes >= 1 << 10; ) {
            stream.send(Request.watch("f".repeat(keyBytes), 0));
            Optional<WatchResponse> response = stream.next();
            if (response.isEmpty()) {
                stream.requireEnd(Refusal.TOO_MANY_WATCHES, "too many watches");
                return false;
            }
            keyBytes /= response.get().getCanceled() ? 8 : 1;
        }
        return true;
    }

    /** The real clients stall before the plain one, so their streams end no later than its streams. */
    static void watchNotRead(Trial trial) throws Exception {
        var watches = trial.programs().watch("stalled");
        trial.links().forEach(link -> link.setStalled(true));
        long revision = 0;
        for (int i = 0; i < 60; i++) {
            revision = watches.write(VALUE_BYTES);
        }
        PlainClient filler = trial.plainClient(0);
        List<PlainClient.Call<WatchResponse>> unread = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            unread.add(filler.start(Request.watch("stalled", revision)));
        }
        Waits.until(
                "more streams have stalled than those of the clients",
                () -> stalledCount(trial) > 2 * trial.links().size());
        unread.forEach(PlainClient.Call::readAll);
        Waits.until("an unread stream ends", () -> unread.stream().anyMatch(PlainClient.Call::hasEnded));
        unread.stream()
                .filter(PlainClient.Call::hasEnded)
                .findFirst()
                .orElseThrow()
                .requireEnd(Refusal.WATCH_NOT_READ, "does not read|REFUSED_STREAM");
        filler.close();
        trial.links().forEach(link -> link.setStalled(false));
        watches.expect(GOES_ON);
    }

    private static int stalledCount(Trial trial) throws IOException {
        return Pattern.compile("\"share\":\"events\".*\"stalled-calls\":(\\d+)")
                .matcher(Files.readString(trial.members.log(0)))
                .results()
                .mapToInt(line -> Integer.parseInt(line.group(1)))
                .sum();
    }

    static void connectionClosed(Trial trial) throws Exception {
        var held = trial.programs().hold("app");
        List<Socket> sockets = connect(trial, 2100);
        Socket last = sockets.getLast();
        if (last.getInputStream().read() != -1) {
            throw new IllegalStateException("the member has not closed the last connection");
        }
        var puts = trial.programs().put("k");
        trial.expectNoSpinning();
        close(sockets);
        trial.members.awaitServing(0);
        puts.expect(GOES_ON, ERROR);
        held.expect(GOES_ON);
    }

    private static List<Socket> connect(Trial trial, int count) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        trial.atEnd(() -> close(sockets));
        while (sockets.size() < count) {
            sockets.add(trial.members.connect(0));
        }
        return sockets;
    }

    private static void close(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
