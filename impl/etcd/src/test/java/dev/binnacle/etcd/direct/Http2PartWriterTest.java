package dev.binnacle.etcd.direct;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ServerStreamTracer;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class Http2PartWriterTest {
    @Test
    void the_parts_of_a_stream_do_not_overtake_a_message_that_grpc_is_about_to_write() throws Http2Exception {
        List<String> written = new ArrayList<>();
        var connection = new DefaultHttp2Connection(true);
        var encoder = new DefaultHttp2ConnectionEncoder(connection, new DefaultHttp2FrameWriter()) {
            @Override
            public ChannelFuture writeData(
                    ChannelHandlerContext context,
                    int id,
                    ByteBuf data,
                    int padding,
                    boolean isEnd,
                    ChannelPromise promise) {
                written.add(data.toString(UTF_8));
                return promise;
            }
        };
        var decoder = new DefaultHttp2ConnectionDecoder(connection, encoder, new DefaultHttp2FrameReader());
        var handler = new GrpcHttp2ConnectionHandler(null, decoder, encoder, new Http2Settings(), null) {};
        var channel = new EmbeddedChannel(handler);
        connection.remote().createStream(1, false);
        var ofStream = new Http2PartWriter.Form(false, false);
        var writer = new Http2PartWriter(
                handler, channel.pipeline().context(handler), 1, new ServerStreamTracer() {}, ofStream, () -> {});

        channel.eventLoop().execute(() -> written.add("earlier message"));
        writer.write(Unpooled.copiedBuffer("first part", UTF_8), false, isWritten -> {});
        writer.write(Unpooled.copiedBuffer("last part", UTF_8), true, isWritten -> {});
        channel.runPendingTasks();

        assertThat(written).containsExactly("earlier message", "first part", "last part");
    }
}
