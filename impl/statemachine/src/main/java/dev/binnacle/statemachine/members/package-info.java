/** The members of a cluster, the commands that change them, and the rules for these commands. */
@NullMarked
package dev.binnacle.statemachine.members;

import org.jspecify.annotations.NullMarked;
