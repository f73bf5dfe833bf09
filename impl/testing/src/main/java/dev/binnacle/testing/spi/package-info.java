/** Internal: the only types that the public classes share with the class loader of the members. */
@NullMarked
package dev.binnacle.testing.spi;

import org.jspecify.annotations.NullMarked;
