package dev.binnacle.faults;

import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.MemberBuilds;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.TimelineSample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        String currentLeader = null;
        long highestTerm = -1;
        Map<String, StatusResponse> statuses = new HashMap<>();
        Map<String, MemberBuilds.BuildAge> buildsBefore = builds();
        for (String member : cluster.members()) {
            StatusResponse status = cluster.isRunning(member) && !isClosed ? cluster.status(member) : null;
            boolean isLeader = status != null
                    && status.getLeader() != 0
                    && status.getLeader() == status.getHeader().getMemberId();
            if (status != null) {
                statuses.put(member, status);
            }
            if (status != null && isLeader && status.getRaftTerm() > highestTerm) {
                currentLeader = member;
                highestTerm = status.getRaftTerm();
            }
        }
        if (currentLeader != null && buildsBefore.equals(builds())) {
            noteBuildOfLeader(currentLeader, statuses);
        }
        boolean isChanged =
                currentLeader == null ? leader != null : !currentLeader.equals(leader) || highestTerm != term;
        if (isChanged) {
            addSample(currentLeader, highestTerm);
        }
        leader = currentLeader;
        term = currentLeader == null ? term : highestTerm;
    }

    private Map<String, MemberBuilds.BuildAge> builds() {
        Map<String, MemberBuilds.BuildAge> byMember = new HashMap<>();
        cluster.builds()
                .ifPresent(builds -> cluster.members().forEach(member -> byMember.put(member, builds.of(member))));
        return byMember;
    }

    private void noteBuildOfLeader(String currentLeader, Map<String, StatusResponse> statuses) {
        long leaderId = Objects.requireNonNull(statuses.get(currentLeader)).getLeader();
        cluster.builds()
                .ifPresent(builds -> builds.noteLeader(
                        builds.of(currentLeader),
                        statuses.entrySet().stream()
                                .filter(each -> each.getValue().getLeader() == leaderId)
                                .map(each -> builds.of(each.getKey()))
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
