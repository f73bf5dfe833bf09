/**
 * etcd's key space: requests, responses, a model of the correct state, and the readers of recorded histories. Written
 * from etcd's API documentation and independent of the store that is checked.
 *
 * <p>Internal: {@code EtcdKeySpace} and {@code EtcdState}. The other public types are promised.
 */
@NullMarked
package dev.binnacle.checker.etcd;

import org.jspecify.annotations.NullMarked;
