package dev.binnacle.simulation.machine;

import dev.binnacle.config.AuthenticationFactory;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.EtcdServices;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.RpcMetrics;
import dev.binnacle.etcd.service.ServiceEnvironment;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.SigningKey;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.request.RequestWaits;
import dev.binnacle.store.mvcc.View;
import io.grpc.MethodDescriptor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Stands in for the client port: calls go to the production services as etcd's messages, without HTTP/2. */
final class SimulatedClientPort implements ClientPort {
    private final SimulatedProcess process;
    private final MemberApi member;
    private final PrometheusRegistry registry;
    private final SimulatedExecutor loop;
    private final EtcdServices services;
    private final Map<String, ServedMethod<?, ?>> methods = new HashMap<>();
    private final Set<SimulatedCall<?, ?>> calls = new LinkedHashSet<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private boolean acceptsCalls;
    private boolean isStopping;

    SimulatedClientPort(SimulatedProcess process, MemberConfig config, MemberApi member, PrometheusRegistry registry)
            throws StartException {
        this.process = process;
        this.member = member;
        this.registry = registry;
        this.loop = process.newExecutor("clients");
        AuthenticationConfig flags = AuthenticationFactory.create(config);
        RuleHistory rules = process.machine().context().state().rules();
        rules.onSkipped(process.machine().number(), member.view().appliedIndex());
        TokenProvider tokens = rules.usesSignedTokens()
                ? TokenProvider.jwt(SigningKey.ofSecret(new byte[32]), Duration.ofDays(1))
                : flags.tokenProvider();
        SimulatedExecutor timer = process.newExecutor("timer");
        this.services = new EtcdServices(
                config.clientPort(),
                new AuthenticationConfig(tokens, flags.bcryptCost(), true),
                member,
                registry,
                new RpcMetrics(registry, false, Duration.ofDays(1), _ -> RequestWaits.NONE),
                new ServiceEnvironment(
                        timer,
                        (name, threads, waiting) -> process.newExecutor(name),
                        process::nowNs,
                        process.random(),
                        new MemoryAccount(
                                config.clientPort().limits().heapBytes(),
                                () -> member.view().heapBytes(),
                                timer,
                                process::nowNs)));
        services.definitions().forEach(method -> methods.put(method.descriptor().getFullMethodName(), method));
    }

    View view() {
        return member.view();
    }

    boolean acceptsCalls() {
        return acceptsCalls && !isStopping;
    }

    @Override
    public void acceptCalls() {
        acceptsCalls = true;
    }

    @SuppressWarnings("unchecked") // the services define each method with the types of its descriptor
    <Q, R> ClientCall<Q> call(MethodDescriptor<Q, R> method, Caller caller, ClientCall.Listener<R> listener) {
        var definition = (ServedMethod<Q, R>) Objects.requireNonNull(methods.get(method.getFullMethodName()));
        SimulatedCall<Q, R> call =
                new SimulatedCall<>(definition, caller, listener, loop, process.events(), this::onEnd);
        calls.add(call);
        call.start();
        return call;
    }

    private void onEnd(SimulatedCall<?, ?> call) {
        calls.remove(call);
        if (isStopping && calls.isEmpty()) {
            finishStop();
        }
    }

    PrometheusRegistry registry() {
        return registry;
    }

    int openCallCount() {
        return calls.size();
    }

    /** Reads all metrics, as Prometheus does. */
    void scrape() {
        loop.execute(() -> registry.scrape(name -> name.startsWith("etcd_") || name.startsWith("binnacle_")));
    }

    void cancelCalls() {
        List.copyOf(calls).forEach(SimulatedCall::disconnect);
    }

    @Override
    public CompletionStage<Void> stop(Duration gracePeriod) {
        isStopping = true;
        services.endStreams();
        var _ = loop.schedule(this::finishStop, calls.isEmpty() ? 0 : gracePeriod.toNanos(), TimeUnit.NANOSECONDS);
        return stopped;
    }

    private void finishStop() {
        if (stopped.complete(null)) {
            cancelCalls();
            services.close();
        }
    }
}
