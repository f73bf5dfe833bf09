package dev.binnacle.etcd.grpc;

import io.netty.handler.codec.http2.DefaultHttp2Headers;

/** A call as a client library opens it, for tests in other packages. */
public final class UsualCall {
    /** What a connection counts for it, with 250 bytes of headers. */
    public static final int SIZE_BYTES =
            GrpcConnection.sizeBytesOf(new DefaultHttp2Headers().add("token", "t".repeat(245)));

    private UsualCall() {}
}
