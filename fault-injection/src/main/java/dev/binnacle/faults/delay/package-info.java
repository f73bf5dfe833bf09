/** Makes the syncs and the links of any store slower, and measures by how much. */
@NullMarked
package dev.binnacle.faults.delay;

import org.jspecify.annotations.NullMarked;
