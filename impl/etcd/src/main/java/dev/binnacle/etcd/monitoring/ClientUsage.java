package dev.binnacle.etcd.monitoring;

import com.google.protobuf.Empty;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.memory.UsualRequest.UserAndPrefix;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.tls.ConnectionLimiter;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports what clients hold of the connections and of each share of the memory, and who holds most. It adds up the
 * connections only when it is asked. The metrics need no login, so users and keys are only in {@link #HOLDERS_METHOD}
 * and in the log. Thread-safe.
 */
public final class ClientUsage {
    /**
     * Needs the role root. The response has an {@code address}, a {@code user} and a {@code prefix} for each resource.
     */
    public static final MethodDescriptor<Empty, Struct> HOLDERS_METHOD = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(Empty.getDefaultInstance()),
                    ProtoUtils.marshaller(Struct.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("binnacle.Diagnosis/Holders")
            .build();

    private static final Logger LOG = LoggerFactory.getLogger(ClientUsage.class);
    private static final int FOREIGN_CLIENT_COUNT_MAX = 16;
    private static final String RESOURCE = "resource";
    private static final String CONNECTIONS = "connections";
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    /**
     * The only client of a store holds all that is in use. Below this part of the limit, that is not worth a series.
     */
    private static final double NOTABLE_SHARE = 0.01;

    private final ConnectionLimiter limiter;
    private final MemoryAccount memory;
    private final LongSupplier clockNs;
    private final List<ClientResource> resources = new ArrayList<>();
    private final Map<String, Long> warnedNs = new ConcurrentHashMap<>(); // by resource

    private record ClientResource(
            String name,
            LongSupplier used,
            LongSupplier limit,
            ToLongFunction<ClientConnection> held,
            boolean isForWatches) {
        UserAndPrefix namesOf(ClientConnection connection) {
            UserAndPrefix ofWatches = connection.usualWatch().get();
            return isForWatches && !ofWatches.equals(UserAndPrefix.UNKNOWN)
                    ? ofWatches
                    : connection.usualCall().get();
        }
    }

    private record LargestHolder(ClientResource resource, String address, long amount, UserAndPrefix names) {}

    public ClientUsage(ConnectionLimiter limiter, MemoryAccount memory, LongSupplier clockNs) {
        this.limiter = limiter;
        this.memory = memory;
        this.clockNs = clockNs;
        resources.add(new ClientResource(
                CONNECTIONS, () -> limiter.openConnections().size(), limiter::countMax, connection -> 1, true));
        for (Share share : Share.values()) {
            resources.add(new ClientResource(
                    share.label(),
                    memory.of(share)::usedBytes,
                    memory.of(share)::sizeBytesMax,
                    connection -> connection.heldBytes(share),
                    share == Share.WATCHES || share == Share.EVENTS));
        }
    }

    /** @param overloadCount the calls that the services have refused */
    public void register(PrometheusRegistry registry, LongSupplier overloadCount) {
        gauge("binnacle_client_resource_used", "Connections or bytes that all clients hold.", ClientResource::used)
                .register(registry);
        gauge(
                        "binnacle_client_resource_limit",
                        "Connections or bytes that all clients may hold.",
                        ClientResource::limit)
                .register(registry);
        GaugeWithCallback.builder()
                .name("binnacle_client_resource_held")
                .help("Connections or bytes of the client that holds most of them.")
                .labelNames(RESOURCE, "address")
                .callback(gauge -> holders().forEach(holder -> {
                    gauge.call((double) holder.amount, holder.resource.name, holder.address);
                    warnIfLarge(holder);
                }))
                .register(registry);
        GaugeWithCallback.builder()
                .name("binnacle_client_foreign_revision")
                .help("Exists while a client is connected that has watched from a revision of another history.")
                .labelNames("address")
                .callback(gauge -> limiter.openConnections().stream()
                        .filter(channel -> ClientConnections.of(channel).hasForeignRevision())
                        .map(ClientConnections::addressOf)
                        .distinct()
                        .limit(FOREIGN_CLIENT_COUNT_MAX)
                        .forEach(address -> gauge.call(1, address)))
                .register(registry);
        CounterWithCallback.builder()
                .name("binnacle_client_refusals_total")
                .help("How often a limit has refused a client.")
                .labelNames(RESOURCE)
                .callback(counter -> {
                    counter.call((double) limiter.refusalCount(), CONNECTIONS);
                    counter.call(shortfalls(Share.WATCHES), "watches");
                    // This share refuses a request before a service sees it.
                    counter.call(shortfalls(Share.WAITING) + overloadCount.getAsLong(), "requests");
                })
                .register(registry);
    }

    private double shortfalls(Share share) {
        return (double) memory.of(share).shortfallCount();
    }

    private GaugeWithCallback.Builder gauge(String name, String help, Function<ClientResource, LongSupplier> value) {
        return GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(RESOURCE)
                .callback(gauge -> resources.forEach(
                        resource -> gauge.call((double) value.apply(resource).getAsLong(), resource.name)));
    }

    public List<ServedMethod<?, ?>> definition(MethodFactory methods, ReadExecutor readExecutor) {
        return List.of(methods.unary(
                HOLDERS_METHOD,
                request -> true,
                (request, call) -> call.runOn(readExecutor.of(call.connection()), () -> call.send(describeHolders()))));
    }

    Struct describeHolders() {
        Struct.Builder all = Struct.newBuilder();
        for (LargestHolder holder : holders()) {
            Struct.Builder names = Struct.newBuilder();
            Map.of("address", holder.address, "user", holder.names.user(), "prefix", holder.names.prefix())
                    .forEach((name, text) -> names.putFields(
                            name, Value.newBuilder().setStringValue(text).build()));
            all.putFields(
                    holder.resource.name,
                    Value.newBuilder().setStructValue(names).build());
        }
        return all.build();
    }

    private List<LargestHolder> holders() {
        Map<String, List<ClientConnection>> byAddress = limiter.openConnections().stream()
                .collect(Collectors.groupingBy(
                        ClientConnections::addressOf, Collectors.mapping(ClientConnections::of, Collectors.toList())));
        return resources.stream()
                .flatMap(resource -> holderOf(resource, byAddress).stream())
                .toList();
    }

    private static Optional<LargestHolder> holderOf(
            ClientResource resource, Map<String, List<ClientConnection>> byAddress) {
        double amountMin = Math.max(resource.used.getAsLong() / 2.0, NOTABLE_SHARE * resource.limit.getAsLong());
        for (Map.Entry<String, List<ClientConnection>> client : byAddress.entrySet()) {
            long amount = client.getValue().stream().mapToLong(resource.held).sum();
            if (amount > amountMin) {
                Map<UserAndPrefix, Long> byNames = client.getValue().stream()
                        .collect(Collectors.groupingBy(resource::namesOf, Collectors.summingLong(resource.held)));
                return Optional.of(new LargestHolder(
                        resource,
                        client.getKey(),
                        amount,
                        Collections.max(byNames.entrySet(), Map.Entry.comparingByValue())
                                .getKey()));
            }
        }
        return Optional.empty();
    }

    /** When no connection is left, only the log can give an operator the names. */
    private void warnIfLarge(LargestHolder holder) {
        long nowNs = clockNs.getAsLong();
        if (holder.amount > holder.resource.limit.getAsLong() / 2
                && nowNs - warnedNs.getOrDefault(holder.resource.name, nowNs - WARNING_INTERVAL_NS)
                        >= WARNING_INTERVAL_NS) {
            warnedNs.put(holder.resource.name, nowNs);
            LOG.atWarn()
                    .addKeyValue(RESOURCE, holder.resource.name)
                    .addKeyValue("held", holder.amount)
                    .addKeyValue("remote", holder.address)
                    .addKeyValue("user", holder.names.user())
                    .addKeyValue("prefix", holder.names.prefix())
                    .log("one client holds most of a resource; look whether it leaks it or has stopped reading");
        }
    }
}
