/** Runs of the shipped Raft core, step by step: scripts, the search for a failing run, and its shrinking. */
@NullMarked
package dev.binnacle.spec.script;

import org.jspecify.annotations.NullMarked;
