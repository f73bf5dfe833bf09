package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.QuorumSize;
import dev.binnacle.spec.replay.FactTable.Fact;
import java.util.ArrayList;
import java.util.List;

/** Numbers the configurations of a cluster, and defines their quorums: the smallest ones that the model admits. */
final class Configurations {
    private final Interpretation interpretation;
    private final List<int[]> voters = new ArrayList<>();
    private int quorumCount;

    Configurations(Interpretation interpretation) {
        this.interpretation = interpretation;
    }

    /** Adds the next configuration. Only neighbours have common members in all their quorums. */
    void add(int... newVoters) {
        int config = voters.size();
        voters.add(newVoters);
        interpretation.setSize("config", voters.size());
        for (int earlier = 0; earlier < config - 1; earlier++) {
            interpretation.facts("notAdjacent").add(new Fact(earlier, config));
        }
        for (QuorumSize size : interpretation.vocabulary().quorumSizes().values()) {
            int memberCount = size.smallestAmong(newVoters.length);
            for (int subset = 0; subset < 1 << newVoters.length && newVoters.length > 0; subset++) {
                if (Integer.bitCount(subset) == memberCount) {
                    addQuorum(size.relation(), config, newVoters, subset);
                }
            }
        }
        for (int voter : newVoters) {
            interpretation.setSize("server", Math.max(interpretation.size("server"), voter + 1));
        }
    }

    private void addQuorum(String relation, int config, int[] members, int subset) {
        interpretation.facts(relation).add(new Fact(quorumCount, config));
        for (int i = 0; i < members.length; i++) {
            if ((subset >> i & 1) == 1) {
                interpretation.facts("member").add(new Fact(members[i], quorumCount));
            }
        }
        quorumCount++;
        interpretation.setSize("quorum", quorumCount);
    }
}
