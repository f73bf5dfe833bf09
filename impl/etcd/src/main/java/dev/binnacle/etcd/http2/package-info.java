/** A server's side of an HTTP/2 connection, on Netty's codec: the output of its streams, its pings and its end. */
@NullMarked
package dev.binnacle.etcd.http2;

import org.jspecify.annotations.NullMarked;
