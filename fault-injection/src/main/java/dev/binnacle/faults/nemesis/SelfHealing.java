package dev.binnacle.faults.nemesis;

import dev.binnacle.harness.nemesis.ScheduledFault;

/**
 * How a cluster fared after a member was started on damaged files, while no other fault was active.
 *
 * @param durationMs from that start until the cluster was whole again, or until the wait ended
 * @param problem what was still wrong then; empty if the cluster was whole
 */
public record SelfHealing(ScheduledFault fault, long durationMs, String problem) {}
