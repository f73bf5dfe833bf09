/**
 * Says what is wrong with a cluster, from two readings of its members' metrics. {@link
 * dev.binnacle.diagnosis.DiagnosisRules} is a pure function, which the command {@code diagnose} and the simulation
 * share.
 */
@NullMarked
package dev.binnacle.diagnosis;

import org.jspecify.annotations.NullMarked;
