/** Tests any system under faults, and checks the history of its clients. A test begins with {@link FaultTest#of}. */
@NullMarked
package dev.binnacle.harness;

import org.jspecify.annotations.NullMarked;
