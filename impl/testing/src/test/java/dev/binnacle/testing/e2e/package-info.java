/** End-to-end tests: members in their own processes, used through gRPC. */
@NullMarked
package dev.binnacle.testing.e2e;

import org.jspecify.annotations.NullMarked;
