/** Internal: the faults that any system can suffer. */
@NullMarked
package dev.binnacle.harness.injection;

import org.jspecify.annotations.NullMarked;
