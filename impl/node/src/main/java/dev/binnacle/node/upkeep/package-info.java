/** Decides when a member does the work for which no client waits. */
@NullMarked
package dev.binnacle.node.upkeep;

import org.jspecify.annotations.NullMarked;
