/** Members on this machine, for the testing library, campaigns, benchmarks and packaging. Not a promised API. */
@NullMarked
package dev.binnacle.local;

import org.jspecify.annotations.NullMarked;
