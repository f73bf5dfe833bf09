/** Internal: records the calls of clients and passes them to the checker. */
@NullMarked
package dev.binnacle.testing.recording;

import org.jspecify.annotations.NullMarked;
