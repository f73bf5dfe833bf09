/** Connects a member to the shipping of its continuous backup. */
@NullMarked
package dev.binnacle.node.backup;

import org.jspecify.annotations.NullMarked;
