/** End-to-end tests: members in their own processes, used through gRPC. */
@NullMarked
package dev.binnacle.system.e2e;

import org.jspecify.annotations.NullMarked;
