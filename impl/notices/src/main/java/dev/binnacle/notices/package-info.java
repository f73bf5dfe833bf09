/** Writes the notices for bundled libraries, during the build. */
@NullMarked
package dev.binnacle.notices;

import org.jspecify.annotations.NullMarked;
