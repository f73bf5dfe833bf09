package dev.binnacle.etcd.direct;

import io.netty.handler.codec.http2.Http2Error;

/** Ends calls of one connection without waiting for their clients, and frees the memory of what they did not read. */
public interface CallReset {
    /** Returns a task that resets the call that is being started. Both run on the event loop of the connection. */
    Runnable ofStartingCall(Http2Error error);
}
