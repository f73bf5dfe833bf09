package dev.binnacle.testing.recording;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.binnacle.etcd.api.WatchCreateRequest.FilterType.NODELETE;
import static dev.binnacle.etcd.api.WatchCreateRequest.FilterType.NOPUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Responses that no correct member sends. The store has put k=a at revision 2 and k=b at revision 3. */
class HistoryVerifierTest {
    private static final KeyValue FIRST = KeyValue.newBuilder()
            .setKey(copyFromUtf8("k"))
            .setValue(copyFromUtf8("a"))
            .setCreateRevision(2)
            .setModRevision(2)
            .setVersion(1)
            .build();
    private static final KeyValue SECOND = FIRST.toBuilder()
            .setValue(copyFromUtf8("b"))
            .setModRevision(3)
            .setVersion(2)
            .build();

    @TempDir
    Path pages = Path.of("set by JUnit");

    private List<String> verify(String method, Message request, Message... responses) {
        ChangeLog log = new ChangeLog();
        log.startAt(RangeResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(1))
                .build());
        log.add(events(FIRST, SECOND).getEventsList());
        RecordedCall call = new RecordedCall(1, "n0", "/etcdserverpb." + method, 1);
        call.addRequestData(framed(request));
        Stream.of(responses).forEach(response -> call.addResponseData(framed(response), 2));
        RecordedCall keepAlive = new RecordedCall(1, "n0", "/etcdserverpb.Lease/LeaseKeepAlive", 1);
        keepAlive.addResponseData(framed(LeaseKeepAliveResponse.getDefaultInstance()), 2);
        return HistoryVerifier.verify(List.of(call, keepAlive), log, () -> 3, false, pages, 0);
    }

    static byte[] framed(Message message) {
        byte[] bytes = message.toByteArray();
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static WatchResponse events(KeyValue... keys) {
        return WatchResponse.newBuilder()
                .addAllEvents(Stream.of(keys)
                        .map(key -> Event.newBuilder().setKv(key).build())
                        .toList())
                .build();
    }

    private void verifyRead(long revision, KeyValue result) {
        verify(
                "KV/Range",
                RangeRequest.newBuilder().setKey(copyFromUtf8("k")).build(),
                RangeResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                        .addKvs(result)
                        .setCount(1)
                        .build());
    }

    @Test
    void a_read_of_an_overwritten_value_is_a_violation() {
        verifyRead(3, SECOND);
        assertThatThrownBy(() -> verifyRead(3, FIRST)).hasMessageContaining("VIOLATION");
    }

    @Test
    void a_watch_without_an_event_is_a_violation() {
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(copyFromUtf8("k"))
                        .setStartRevision(2))
                .build();
        WatchResponse created = WatchResponse.newBuilder().setCreated(true).build();

        verify("Watch/Watch", create, created, events(FIRST, SECOND));
        assertThatThrownBy(() -> verify("Watch/Watch", create, created, events(SECOND)))
                .hasMessageContaining("at revision 2 was not delivered");
    }

    @Test
    void an_incomplete_history_does_not_pass() {
        CallRecorder recorder = new CallRecorder();

        assertThat(recorder.reserve(CallRecorder.SIZE_BYTES_MAX + 1)).isFalse();

        assertThatThrownBy(recorder::calls).hasMessageContaining("the history is incomplete");
        assertThatThrownBy(() -> verifyRead(4, SECOND)).hasMessageContaining("the changes of revision 4");
    }

    private List<String> verifyPartialRead(RangeRequest.Builder request, long count, KeyValue... keys) {
        return verify(
                "KV/Range",
                request.setKey(copyFromUtf8("k")).build(),
                RangeResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(3))
                        .addAllKvs(List.of(keys))
                        .setCount(count)
                        .build());
    }

    @Test
    void a_wrong_count_is_a_violation() {
        RangeRequest.Builder countOnly = RangeRequest.newBuilder().setCountOnly(true);

        verifyPartialRead(countOnly, 1);
        assertThatThrownBy(() -> verifyPartialRead(countOnly, 0)).hasMessageContaining("WRONG_READ");
        assertThatThrownBy(() -> verifyPartialRead(countOnly, 2)).hasMessageContaining("count 2");
    }

    @Test
    void a_read_of_keys_must_have_their_latest_versions_and_no_values() {
        RangeRequest.Builder keysOnly = RangeRequest.newBuilder().setKeysOnly(true);

        verifyPartialRead(keysOnly, 1, SECOND.toBuilder().clearValue().build());
        assertThatThrownBy(() -> verifyPartialRead(
                        keysOnly, 1, FIRST.toBuilder().clearValue().build()))
                .hasMessageContaining("WRONG_READ");
        assertThatThrownBy(() -> verifyPartialRead(keysOnly, 1, SECOND)).hasMessageContaining("WRONG_READ");
        assertThatThrownBy(() -> verifyPartialRead(keysOnly, 0)).hasMessageContaining("WRONG_READ");
    }

    @Test
    void a_pass_names_the_responses_that_were_not_judged() {
        assertThat(verifyPartialRead(RangeRequest.newBuilder(), 1, SECOND))
                .containsExactly("the responses to 1 call of Lease/LeaseKeepAlive");
    }

    private List<String> verifyStream(KeyValue result) {
        return verify(
                "KV/RangeStream",
                RangeRequest.newBuilder().setKey(copyFromUtf8("k")).build(),
                chunk(RangeResponse.newBuilder().addKvs(result)),
                chunk(RangeResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(3))
                        .setCount(1)));
    }

    private static RangeStreamResponse chunk(RangeResponse.Builder part) {
        return RangeStreamResponse.newBuilder().setRangeResponse(part).build();
    }

    @Test
    void the_chunks_of_a_stream_are_judged_as_one_read() {
        assertThat(verifyStream(SECOND)).noneMatch(phrase -> phrase.contains("RangeStream"));
        assertThatThrownBy(() -> verifyStream(FIRST)).hasMessageContaining("WRONG_READ");
    }

    private List<String> verifyFiltered(WatchCreateRequest.FilterType filter, KeyValue... keys) {
        return verify(
                "Watch/Watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(copyFromUtf8("k"))
                                .setStartRevision(2)
                                .addFilters(filter))
                        .build(),
                WatchResponse.newBuilder().setCreated(true).build(),
                events(keys).toBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(3))
                        .build());
    }

    @Test
    void a_watch_with_a_filter_gets_exactly_the_events_that_pass_it() {
        assertThat(verifyFiltered(NODELETE, FIRST, SECOND)).noneMatch(phrase -> phrase.contains("Watch"));
        verifyFiltered(NOPUT);

        assertThatThrownBy(() -> verifyFiltered(NODELETE, SECOND))
                .hasMessageContainingAll(
                        "VIOLATION", "got the put of k=b at revision 3, but the put of k=a at revision 2");
        assertThatThrownBy(() -> verifyFiltered(NODELETE)).hasMessageContaining("got no event, but the put of k=a");
        assertThatThrownBy(() -> verifyFiltered(NOPUT, FIRST)).hasMessageContaining("but no event was due");
    }
}
