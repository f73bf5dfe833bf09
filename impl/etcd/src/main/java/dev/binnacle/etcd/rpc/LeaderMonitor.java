package dev.binnacle.etcd.rpc;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts leader changes, and ends the streams that require a leader after three election timeouts without one. */
public final class LeaderMonitor {
    private static final int ELECTION_TIMEOUTS_MAX = 3;

    private final MemberApi member;
    private final StreamingCallRegistry streamingCalls;
    private final ScheduledExecutorService scheduler;
    private final long leaderlessMsMax;
    private final AtomicLong notifications = new AtomicLong();
    private volatile boolean hadLeaderLately;
    private final LongAdder leaderChanges = new LongAdder();

    public LeaderMonitor(
            MemberApi member,
            StreamingCallRegistry streamingCalls,
            ScheduledExecutorService scheduler,
            Duration electionTimeout) {
        this.member = member;
        this.streamingCalls = streamingCalls;
        this.scheduler = scheduler;
        this.leaderlessMsMax =
                electionTimeout.multipliedBy(ELECTION_TIMEOUTS_MAX).toMillis();
    }

    public void start() {
        member.onLeaderChange(this::onLeaderChange);
        hadLeaderLately = member.leaderId() != 0;
    }

    /** How often a leader was elected or became known. */
    public long leaderChangeCount() {
        return leaderChanges.sum();
    }

    /**
     * Whether streams that require a leader are accepted. That lasts an election timeout beyond the loss of a leader:
     * this member notices a crash at once, just when the clients of the leader come here, and etcd's clients give a
     * watch up that is refused. etcd itself needs that long to notice.
     */
    boolean expectsLeader() {
        return hadLeaderLately || member.leaderId() != 0;
    }

    boolean hasLeader() {
        return member.leaderId() != 0;
    }

    private void onLeaderChange(long leaderId) {
        long notification = notifications.incrementAndGet();
        if (leaderId != 0) {
            leaderChanges.increment();
            hadLeaderLately = true;
        } else if (!scheduler.isShutdown()) {
            var _ = scheduler.schedule(
                    () -> endGrace(notification), leaderlessMsMax / ELECTION_TIMEOUTS_MAX, TimeUnit.MILLISECONDS);
            var _ = scheduler.schedule(() -> closeStreams(notification), leaderlessMsMax, TimeUnit.MILLISECONDS);
        }
    }

    private void endGrace(long notification) {
        if (notifications.get() == notification) {
            hadLeaderLately = false;
        }
    }

    private void closeStreams(long notification) {
        if (notifications.get() == notification) {
            streamingCalls.closeRequiringLeader();
        }
    }
}
