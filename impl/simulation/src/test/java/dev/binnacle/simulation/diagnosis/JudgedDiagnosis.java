package dev.binnacle.simulation.diagnosis;

import dev.binnacle.diagnosis.ClusterFinding;
import dev.binnacle.diagnosis.FindingKind;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The findings of one seed beside its true fault. */
record JudgedDiagnosis(long seed, LastingFault situation, InjectedFault fault, List<Blame> blames) {

    /** A finding, with its members as numbers. */
    record Blame(FindingKind kind, Set<Integer> members, Set<Set<Integer>> links, List<String> evidence) {
        static Blame of(ClusterFinding finding, ToIntFunction<String> numbers) {
            return new Blame(
                    finding.kind(),
                    finding.members().stream().map(numbers::applyAsInt).collect(Collectors.toSet()),
                    finding.links().stream()
                            .map(link -> Set.of(numbers.applyAsInt(link.one()), numbers.applyAsInt(link.other())))
                            .collect(Collectors.toSet()),
                    finding.evidence());
        }
    }

    /** Neighbouring seeds take turns with the situations. The operator comes some seconds after the fault. */
    static JudgedDiagnosis run(long seed) {
        LastingFault situation = LastingFault.values()[Math.floorMod(seed, LastingFault.values().length)];
        SimulationRandom random = new SimulationRandom(seed).split();
        OperatedCluster cluster = new OperatedCluster(seed, random.nextBoolean(0.75) ? 3 : 5, random);
        cluster.write(random.between(100, 300), random.between(1, 300));
        cluster.pass(random.between(0, 1_000));
        InjectedFault fault = situation.inject(cluster);
        cluster.pass(random.between(3_000, 15_000));
        List<ClusterFinding> findings = cluster.diagnose(
                        situation == LastingFault.LONG_HEALING || random.nextBoolean(0.8))
                .findings();
        return new JudgedDiagnosis(
                seed,
                situation,
                fault,
                findings.stream()
                        .map(finding -> Blame.of(finding, cluster::numberOf))
                        .toList());
    }

    JudgedDiagnosis saying(List<Blame> others) {
        return new JudgedDiagnosis(seed, situation, fault, others);
    }

    boolean hasFault() {
        return fault.kind() != null;
    }

    /** Whether the first finding has the right kind, and names a faulty link, or all faulty members. */
    boolean namesTheFault() {
        if (blames.isEmpty() || blames.get(0).kind != fault.kind()) {
            return false;
        }
        Blame first = blames.get(0);
        return first.links.stream().anyMatch(fault.links()::contains)
                || (!first.members.isEmpty() && first.members.equals(fault.members()));
    }

    boolean blamesAHealthyPart() {
        return blames.stream().anyMatch(blame -> !hasFault() || !isTrue(blame));
    }

    /**
     * The healthy disk of a member that pauses is a healthy part, too, so the kind of a cause must be right. A member
     * behind a bad link does lag, and one that has lost its data is down for a moment.
     */
    private boolean isTrue(Blame blame) {
        if (blame.kind == FindingKind.MEMBER_LAGS) {
            return blame.members.stream()
                    .allMatch(member -> fault.members().contains(member)
                            || fault.links().stream().anyMatch(link -> link.contains(member)));
        }
        boolean namesAPart = !blame.members.isEmpty() || !blame.links.isEmpty();
        boolean isOfFaultyLinks = !blame.links.isEmpty() && fault.links().containsAll(blame.links);
        boolean isOfFaultyMembers = blame.links.isEmpty()
                && fault.members().containsAll(blame.members)
                && partOf(blame.kind).equals(partOf(fault.kind()));
        return !namesAPart || isOfFaultyLinks || isOfFaultyMembers;
    }

    private static String partOf(FindingKind kind) {
        return switch (kind) {
            case DISK_SLOW, DISK_HANGS -> "disk";
            case NO_MAJORITY, MEMBER_DOWN, MEMBER_PAUSES, MEMBER_HEALS -> "process";
            default -> kind.code();
        };
    }
}
