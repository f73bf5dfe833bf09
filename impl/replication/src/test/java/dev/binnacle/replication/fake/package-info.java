/** The surroundings of a member for tests: in memory, on the test's thread, and under the test's control. */
@NullMarked
package dev.binnacle.replication.fake;

import org.jspecify.annotations.NullMarked;
