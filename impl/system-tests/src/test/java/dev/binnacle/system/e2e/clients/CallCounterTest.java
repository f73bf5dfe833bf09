package dev.binnacle.system.e2e.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallCounterTest {
    @Test
    void each_frame_of_headers_is_a_call_wherever_a_read_ends() {
        String preface = HexFormat.of().formatHex(CallCounter.PREFACE.getBytes(ISO_8859_1));
        String headers = "00000101040000000183";
        String dataThatLooksLikeHeaders = "00000a000000000001" + headers;
        byte[] sent = HexFormat.of().parseHex(preface + headers + dataThatLooksLikeHeaders + headers);
        for (int end = 0; end < sent.length; end++) {
            var count = new AtomicInteger();
            var counter = new CallCounter(count::incrementAndGet);

            counter.accept(Arrays.copyOf(sent, end));
            counter.accept(Arrays.copyOfRange(sent, end, sent.length));

            assertThat(count).as("split at %d", end).hasValue(2);
        }
    }

    @Test
    void each_request_of_http1_is_a_call() {
        var count = new AtomicInteger();
        var counter = new CallCounter(count::incrementAndGet);

        for (int i = 0; i < 2; i++) {
            counter.accept("POST /v3/watch HTTP/1.1\r\nContent-Length: 2\r\n\r\n".getBytes(ISO_8859_1));
            counter.accept("{}".getBytes(ISO_8859_1));
        }

        assertThat(count).hasValue(2);
    }
}
