/**
 * Works with gRPC calls at the level of HTTP/2 frames: {@link dev.binnacle.etcd.direct.DirectCallHandler} serves the
 * most frequent calls without gRPC's machinery, and {@link dev.binnacle.etcd.direct.CallReset} ends single calls.
 */
@NullMarked
package dev.binnacle.etcd.direct;

import org.jspecify.annotations.NullMarked;
