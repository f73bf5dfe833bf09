/** The seeds of all tests of this project. */
@NullMarked
package dev.binnacle.seeds;

import org.jspecify.annotations.NullMarked;
