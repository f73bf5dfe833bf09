package dev.binnacle.cluster;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.local.MemberSpec;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster on this machine, numbered from 0. One thread adds and starts members; any thread may ask
 * about them.
 *
 * @param <M> the way in which a member runs
 * @param <C> the client that the cluster keeps for each member
 */
public class MemberCluster<M extends RunningMember, C extends EtcdClient> implements AutoCloseable {
    /** Stores for Kubernetes may refuse keys outside its prefix. */
    private static final RangeRequest PROBE = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("/registry/startup"))
            .build();

    private static final long LOGIN_TIMEOUT_MS_MIN = 3_000;

    /** Starts a member without waiting for it. */
    public interface Starter<M> {
        /** @param cluster the members of its {@code --initial-cluster} */
        M start(MemberSpec member, List<MemberSpec> cluster) throws IOException;
    }

    private final Function<MemberSpec, C> connect;
    private final List<MemberSpec> specs = new CopyOnWriteArrayList<>();
    private final Set<Integer> members = new ConcurrentSkipListSet<>();
    private final Map<Integer, M> latestStarts = new ConcurrentHashMap<>();
    private final Map<Integer, C> clients = new ConcurrentHashMap<>();
    private volatile @Nullable String rootPassword;

    /** Creates a cluster without members. */
    public MemberCluster(Function<MemberSpec, C> connect) {
        this.connect = connect;
    }

    /** Lets the client of a member log in as root when a question of this class needs that. */
    public final void useRootPassword(String password) {
        rootPassword = password;
    }

    /** Returns the number of a new member, which has not started yet. A running cluster must still be told of it. */
    public final int add(MemberSpec spec) {
        int member = prepare(spec);
        markAdded(member);
        return member;
    }

    /** As {@link #add}, for one that belongs to the {@link #members} only after {@link #markAdded}. */
    public final int prepare(MemberSpec spec) {
        specs.add(spec);
        return specs.size() - 1;
    }

    public final void markAdded(int member) {
        members.add(member);
    }

    /** Leaves it out of {@link #members} and of {@code --initial-cluster}. */
    public final void markRemoved(int member) {
        members.remove(member);
    }

    /** Changes a member from its next start on. */
    public final void replaceSpec(int member, MemberSpec spec) {
        specs.set(member, spec);
    }

    /** Counts the prepared and the removed members too. */
    public final int size() {
        return specs.size();
    }

    public final List<Integer> members() {
        return List.copyOf(members);
    }

    /** Those of {@link #members} that have started and not ended. */
    public final List<Integer> running() {
        return members.stream().filter(this::isRunning).toList();
    }

    public final boolean isRunning(int member) {
        M latest = latestStarts.get(member);
        return latest != null && latest.isAlive();
    }

    public final MemberSpec spec(int member) {
        return specs.get(member);
    }

    /** Of the {@link #members}. */
    public final List<MemberSpec> specs() {
        return members.stream().map(this::spec).toList();
    }

    /** Starts a member without waiting for it. */
    public final M start(int member, Starter<M> starter) throws IOException {
        M started = starter.start(spec(member), specs());
        latestStarts.put(member, started);
        return started;
    }

    /** The latest start of a member. */
    public final M server(int member) {
        return Objects.requireNonNull(latestStarts.get(member), "the member has never started");
    }

    /** A client of this member only. It belongs to the cluster. */
    public C client(int member) {
        return clients.computeIfAbsent(member, each -> connect.apply(spec(each)));
    }

    /** Closes the client of a member. The next one has a new connection. */
    public final void disconnect(int member) {
        Optional.ofNullable(clients.remove(member)).ifPresent(EtcdClient::close);
    }

    /**
     * Waits until each of these members has answered a linearizable read.
     *
     * @throws IOException with its log, as soon as one of them ends, because the others may wait for that one
     */
    public final void awaitReady(Collection<Integer> awaited, Duration timeout) throws IOException {
        Wait wait = new Wait(timeout);
        for (int member : awaited) {
            Optional<RangeResponse> answer = wait.until(callTimeoutMs -> {
                requireRunning(awaited);
                return Optional.of(ask(
                        member,
                        callTimeoutMs,
                        client -> client.kv(callTimeoutMs).range(PROBE)));
            });
            if (answer.isEmpty()) {
                throw new IOException(
                        spec(member).name() + " did not serve a read " + wait.describe() + endOfLog(member));
            }
        }
    }

    /** @throws IOException with the log of one that has ended */
    public final void requireRunning(Collection<Integer> required) throws IOException {
        for (int member : required) {
            if (!server(member).isAlive()) {
                throw new IOException(spec(member).name() + " has ended" + endOfLog(member));
            }
        }
    }

    private String endOfLog(int member) throws IOException {
        return "; end of its log:\n" + server(member).recentLog();
    }

    /** Empty if the member does not answer in time. */
    public final Optional<StatusResponse> status(int member, long timeoutMs) {
        try {
            return Optional.of(askStatus(member, timeoutMs));
        } catch (StatusRuntimeException | RootRefusedException e) {
            return Optional.empty();
        }
    }

    /** Asks the {@link #running} members once, one after the other. */
    public final ClusterStatus status(long timeoutMs) {
        Map<Integer, StatusResponse> answers = new HashMap<>();
        running().forEach(member -> status(member, timeoutMs).ifPresent(answer -> answers.put(member, answer)));
        return new ClusterStatus(answers);
    }

    /** Waits until one of these members is {@linkplain ClusterStatus#leader the leader}, and all of them name it. */
    public final int awaitLeader(Supplier<List<Integer>> candidates, Duration timeout) throws IOException {
        Wait wait = new Wait(timeout);
        Optional<Integer> agreed = wait.until(callTimeoutMs -> {
            Map<Integer, StatusResponse> answers = new HashMap<>();
            for (int member : candidates.get()) {
                answers.put(member, askStatus(member, callTimeoutMs));
            }
            ClusterStatus status = new ClusterStatus(answers);
            return status.leader().filter(leader -> status.ledBy(leader).size() == answers.size());
        });
        return agreed.orElseThrow(() -> new IOException("the members did not agree on a leader " + wait.describe()));
    }

    private StatusResponse askStatus(int member, long timeoutMs) throws RootRefusedException {
        return ask(member, timeoutMs, client -> client.status(timeoutMs));
    }

    private <R> R ask(int member, long timeoutMs, Function<C, R> call) throws RootRefusedException {
        C client = client(member);
        try {
            return call.apply(client);
        } catch (StatusRuntimeException e) {
            if (!EtcdClient.asksForLogin(String.valueOf(e.getMessage()))) {
                client.resetConnectBackoff();
                throw e;
            }
            logIn(member, Math.max(timeoutMs, LOGIN_TIMEOUT_MS_MIN), e);
            return call.apply(client);
        }
    }

    private void logIn(int member, long timeoutMs, StatusRuntimeException demand) throws RootRefusedException {
        String password = rootPassword;
        if (password == null) {
            throw new RootRefusedException(spec(member).name(), demand);
        }
        C client = client(member);
        client.useToken(""); // authentication may be off by now, and older releases of etcd still refuse a former token
        try {
            client.useToken(client.tokenOf("root", password, timeoutMs));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
                throw new RootRefusedException(spec(member).name(), e);
            }
            throw e;
        }
    }

    /** Kills the members, and leaves their files. */
    @Override
    public void close() {
        clients.values().forEach(EtcdClient::close);
        latestStarts.values().forEach(RunningMember::kill);
    }
}
