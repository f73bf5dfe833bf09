/** The parts of a running member on which replication and its application build. */
@NullMarked
package dev.binnacle.replication.feature;

import org.jspecify.annotations.NullMarked;
