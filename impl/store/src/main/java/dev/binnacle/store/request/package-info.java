/** Requests to a running store and their results. The gRPC server and the node share them. */
@NullMarked
package dev.binnacle.store.request;

import org.jspecify.annotations.NullMarked;
