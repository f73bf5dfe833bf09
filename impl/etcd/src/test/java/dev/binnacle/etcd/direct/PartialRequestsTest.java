package dev.binnacle.etcd.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.ReferenceCountUtil;
import org.junit.jupiter.api.Test;

class PartialRequestsTest {
    private static final int FRAME_BYTES = 16 << 10;

    private final Http2Connection connection = new DefaultHttp2Connection(true);
    private final PartialRequests requests = new PartialRequests(connection);

    private Http2Stream newStream() throws Http2Exception {
        return connection.remote().createStream(2 * connection.numActiveStreams() + 1, false);
    }

    private static ByteBuf firstFrameOf(int messageBytes) {
        return Unpooled.buffer().writeByte(0).writeInt(messageBytes).writeZero(FRAME_BYTES - 5);
    }

    @Test
    void a_connection_keeps_frames_up_to_its_limit_and_has_room_again_when_a_request_ends() throws Http2Exception {
        ByteBuf frame = firstFrameOf(2 * FRAME_BYTES);
        for (int i = 0; i < PartialRequests.CONNECTION_BYTES_MAX / FRAME_BYTES; i++) {
            assertThat(requests.tryAdd(newStream(), frame)).isTrue();
        }
        Http2Stream further = newStream();
        assertThat(requests.tryAdd(further, frame)).isFalse();

        ReferenceCountUtil.release(requests.remove(connection.stream(1)));

        assertThat(requests.tryAdd(further, frame)).isTrue();
    }

    @Test
    void a_message_above_the_limit_is_left_to_grpc() throws Http2Exception {
        assertThat(requests.tryAdd(newStream(), firstFrameOf(PartialRequests.MESSAGE_BYTES_MAX)))
                .isTrue();
        assertThat(requests.tryAdd(newStream(), firstFrameOf(PartialRequests.MESSAGE_BYTES_MAX + 1)))
                .isFalse();
    }
}
