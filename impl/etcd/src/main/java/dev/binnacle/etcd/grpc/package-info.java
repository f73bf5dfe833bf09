/** gRPC's protocol over HTTP/2, and the form in which a handler gets its calls from any transport. */
@NullMarked
package dev.binnacle.etcd.grpc;

import org.jspecify.annotations.NullMarked;
