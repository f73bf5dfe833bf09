/** What a member replicates. */
@NullMarked
package dev.binnacle.statemachine;

import org.jspecify.annotations.NullMarked;
