package dev.binnacle.node;

import static java.util.Objects.requireNonNull;

import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.node.fake.FakeFiles;
import dev.binnacle.node.fake.MemberFlags;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Termination;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.runtime.ManualClock;
import java.util.ArrayList;
import java.util.List;

/** A whole {@link Member} in a {@link FakeEnvironment}. No other member answers it unless the test does. */
final class StartedMember {
    final FakeEnvironment environment;
    final ManualClock clock;
    final FakeFiles files;
    final List<String> events = new ArrayList<>();

    private final Member<?> member;

    StartedMember(FakeEnvironment environment) {
        this.environment = environment;
        this.clock = environment.clock;
        this.files = environment.files;
        this.member = StoreApplication.start(environment.config, environment, new Recorder(events));
        clock.settle();
    }

    private record Recorder(List<String> events) implements Member.Listener {
        @Override
        public void onStarted(boolean isRejoining) {
            events.add(isRejoining ? "rejoining" : "started");
        }

        @Override
        public void onReady() {
            events.add("ready");
        }
    }

    /** Has elected itself, and serves. */
    static StartedMember alone(String... flags) {
        StartedMember member = new StartedMember(new FakeEnvironment(flags));
        member.clock.advanceMs(1_000);
        return member;
    }

    /** Has founded a cluster, whose other members do not run. */
    static StartedMember among(long... ids) {
        StartedMember member = new StartedMember(new FakeEnvironment(MemberFlags.initialCluster(ids)));
        member.environment.peerClient.takeRequests().forEach(SentRequest::lose);
        member.clock.settle();
        return member;
    }

    /** Stops this member, and starts it with the same files in another process. */
    StartedMember restartIn(FakeEnvironment next) {
        stopNow();
        next.files.mount(files);
        return new StartedMember(next);
    }

    void stop() {
        member.stop();
        clock.settle();
    }

    void stopNow() {
        member.stopNow();
        clock.settle();
    }

    boolean hasEnded() {
        return member.termination().toCompletableFuture().isDone();
    }

    Termination termination() {
        return requireNonNull(member.termination().toCompletableFuture().getNow(null), "the member still runs");
    }

    FakeEnvironment.FakePort clientPort() {
        return environment.clientPorts.getLast();
    }
}
