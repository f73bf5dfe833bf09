/** Reads the traces of cores, and finds the first line that the model of the proof forbids. */
@NullMarked
package dev.binnacle.spec.trace;

import org.jspecify.annotations.NullMarked;
