/** The key space as a state machine, and how features follow it. */
@NullMarked
package dev.binnacle.node.apply;

import org.jspecify.annotations.NullMarked;
