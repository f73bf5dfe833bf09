/** An etcd cluster for tests: start with {@link dev.binnacle.testing.EtcdCluster}. The subpackages are internal. */
@NullMarked
package dev.binnacle.testing;

import org.jspecify.annotations.NullMarked;
