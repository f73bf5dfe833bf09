package dev.binnacle.faults;

import dev.binnacle.cluster.ClusterStatus;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.MemberBuilds;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.TimelineSample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Polls the members for the current leader, in a thread of its own. */
final class LeaderPoller implements AutoCloseable {
    private static final long POLL_INTERVAL_MS = 150;

    private final CampaignCluster cluster;
    private final RunClock clock;
    private final List<TimelineSample> samples = new ArrayList<>(); // guarded by this
    private final Thread thread = new Thread(this::pollUntilClosed, "leader poller");
    private volatile @Nullable String leader;
    private volatile long term;
    private volatile boolean isClosed;

    LeaderPoller(CampaignCluster cluster, RunClock clock) {
        this.cluster = cluster;
        this.clock = clock;
        thread.setDaemon(true);
        thread.start();
    }

    Optional<String> leader() {
        return Optional.ofNullable(leader);
    }

    long term() {
        return term;
    }

    private void pollUntilClosed() {
        while (!isClosed) {
            poll();
            clock.waitMs(POLL_INTERVAL_MS);
        }
    }

    private void poll() {
        Map<String, MemberBuilds.BuildAge> buildsBefore = builds();
        ClusterStatus status = cluster.status();
        // A store without Raft has no leader to show.
        Optional<Integer> found =
                status.leader().filter(member -> status.of(member).getLeader() != 0);
        if (found.isPresent() && buildsBefore.equals(builds())) {
            noteBuildOfLeader(found.get(), status);
        }
        String currentLeader = found.map(CampaignCluster::nameOf).orElse(null);
        long highestTerm = found.map(member -> status.of(member).getRaftTerm()).orElse(term);
        boolean isChanged =
                currentLeader == null ? leader != null : !currentLeader.equals(leader) || highestTerm != term;
        if (isChanged) {
            addSample(currentLeader, highestTerm);
        }
        leader = currentLeader;
        term = highestTerm;
    }

    private Map<String, MemberBuilds.BuildAge> builds() {
        Map<String, MemberBuilds.BuildAge> byMember = new HashMap<>();
        cluster.builds()
                .ifPresent(builds -> cluster.members().forEach(member -> byMember.put(member, builds.of(member))));
        return byMember;
    }

    private void noteBuildOfLeader(int currentLeader, ClusterStatus status) {
        cluster.builds()
                .ifPresent(builds -> builds.noteLeader(
                        builds.of(CampaignCluster.nameOf(currentLeader)),
                        status.ledBy(currentLeader).stream()
                                .map(member -> builds.of(CampaignCluster.nameOf(member)))
                                .toList()));
    }

    private synchronized void addSample(@Nullable String currentLeader, long leaderTerm) {
        Long knownTerm = currentLeader == null ? null : (Long) leaderTerm;
        samples.add(new TimelineSample.LeaderChange(clock.nowNs(), currentLeader, knownTerm));
    }

    /** The changes of leader so far. */
    synchronized List<TimelineSample> samples() {
        return List.copyOf(samples);
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.interrupt();
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
