/** What a client's connection has in any protocol: its turns on the event loop, and the two ends of its socket. */
@NullMarked
package dev.binnacle.etcd.connection;

import org.jspecify.annotations.NullMarked;
