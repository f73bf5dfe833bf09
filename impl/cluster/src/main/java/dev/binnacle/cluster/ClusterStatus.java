package dev.binnacle.cluster;

import dev.binnacle.etcd.api.StatusResponse;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** @param answers the status of each member that has answered, by its number */
public record ClusterStatus(Map<Integer, StatusResponse> answers) {
    public ClusterStatus {
        answers = Collections.unmodifiableMap(new TreeMap<>(answers));
    }

    public StatusResponse of(int member) {
        return Objects.requireNonNull(answers.get(member), "the member has not answered");
    }

    /**
     * The member that names itself as leader in the highest term. A deposed leader may still name itself in an earlier
     * one. A store without Raft reports 0 for both ids, so its first member counts as its leader.
     */
    public Optional<Integer> leader() {
        return answers.keySet().stream()
                .filter(member ->
                        of(member).getLeader() == of(member).getHeader().getMemberId())
                .max(Comparator.comparingLong(member -> of(member).getRaftTerm()));
    }

    /** The members that name this leader, including itself. */
    public List<Integer> ledBy(int leader) {
        return answers.keySet().stream()
                .filter(member -> of(member).getLeader() == of(leader).getLeader())
                .toList();
    }
}
