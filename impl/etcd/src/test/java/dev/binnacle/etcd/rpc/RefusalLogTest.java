package dev.binnacle.etcd.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.store.StoreError;
import io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RefusalLogTest {
    private static final long SECOND_NS = 1_000_000_000;

    private final Logger logger = (Logger) LoggerFactory.getLogger(RefusalLog.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final RefusalLog log = new RefusalLog();
    private final TransportCall<?, ?> call = new SteppedServer().open(KVGrpc.getRangeMethod());

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    @Test
    void a_response_that_is_too_large_is_logged_once_in_ten_seconds_with_the_number_of_the_others() {
        for (int second = 0; second <= 10; second++) {
            log.record(call, EtcdErrors.of(StoreError.RESPONSE_TOO_LARGE), second * SECOND_NS);
        }

        assertThat(lines.list).hasSize(2);
        assertThat(lines.list.get(1).getFormattedMessage())
                .startsWith("refused a request")
                .contains("too large", "-Xmx");
        assertThat(lines.list.get(1).getKeyValuePairs())
                .anyMatch(pair -> pair.key.equals("refusals-not-logged") && pair.value.equals(9L));
    }

    @Test
    void a_success_and_a_mistake_of_the_client_are_not_logged() {
        log.record(call, Status.OK, 0);
        log.record(call, EtcdErrors.of(StoreError.COMPACTED), 0);

        assertThat(lines.list).isEmpty();
    }
}
