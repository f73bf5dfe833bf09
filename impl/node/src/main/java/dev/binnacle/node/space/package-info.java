/** Keeps the store within its quota, the disk and the heap. {@link dev.binnacle.node.space.SpaceLimits} decides. */
@NullMarked
package dev.binnacle.node.space;

import org.jspecify.annotations.NullMarked;
