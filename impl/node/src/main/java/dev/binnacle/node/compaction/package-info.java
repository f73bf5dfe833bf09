/** Removes old revisions from the store. */
@NullMarked
package dev.binnacle.node.compaction;

import org.jspecify.annotations.NullMarked;
