/** Internal: what this machine can do, and the reservation of its resources for one cluster. */
@NullMarked
package dev.binnacle.harness.host;

import org.jspecify.annotations.NullMarked;
