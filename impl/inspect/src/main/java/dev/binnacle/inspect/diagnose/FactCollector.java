package dev.binnacle.inspect.diagnose;

import dev.binnacle.diagnosis.ClusterFacts;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.ListedMember;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.DiagnosisRules;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberListResponse;
import dev.binnacle.inspect.diagnose.EndpointReader.Calls;
import dev.binnacle.inspect.source.ClusterClient;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Reads the given endpoints, and the client URLs of all members that these list, all at the same time. */
final class FactCollector implements AutoCloseable {
    private static final int ENDPOINT_COUNT_MAX = 64;

    private final ClusterClient client;
    private final ExecutorService threads = Executors.newCachedThreadPool(new DefaultThreadFactory("diagnose", true));
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(2, new DefaultThreadFactory("metrics", true), NioIoHandler.newFactory());
    private final Map<String, EndpointReader> readers = new LinkedHashMap<>(); // by URL

    FactCollector(ClusterClient client) {
        this.client = client;
    }

    /** Empty if the endpoint is known already. */
    Optional<EndpointReader> add(ClientEndpoint endpoint) throws IOException {
        if (readers.containsKey(endpoint.url()) || readers.size() >= ENDPOINT_COUNT_MAX) {
            return Optional.empty();
        }
        EndpointReader reader = new EndpointReader(endpoint, client, loops, threads);
        readers.put(endpoint.url(), reader);
        return Optional.of(reader);
    }

    /** Of an endpoint that has been read. */
    EndpointReader readerOf(Reading reading) {
        return Objects.requireNonNull(readers.get(reading.endpoint()));
    }

    /** An endpoint is read as soon as a list names it, so a silent one delays no other. */
    ClusterFacts collect(int timeoutMs) throws IOException, InterruptedException {
        BlockingQueue<Optional<Calls>> answers = new LinkedBlockingQueue<>();
        List<CompletableFuture<Reading>> readings = new ArrayList<>();
        readers.values().forEach(reader -> readings.add(start(reader, timeoutMs, answers)));
        List<Calls> lists = new ArrayList<>();
        for (int answerCount = 0; answerCount < readings.size(); answerCount++) {
            Calls calls = answers.take().orElse(null);
            if (calls != null && calls.members() != null) {
                lists.add(calls);
                for (ClientEndpoint endpoint : endpointsOf(calls.members())) {
                    add(endpoint).ifPresent(reader -> readings.add(start(reader, timeoutMs, answers)));
                }
            }
        }
        return new ClusterFacts(
                bestList(lists), readings.stream().map(CompletableFuture::join).toList());
    }

    private static CompletableFuture<Reading> start(
            EndpointReader reader, int timeoutMs, BlockingQueue<Optional<Calls>> answers) {
        CompletableFuture<Calls> calls = reader.call(timeoutMs);
        var _ = calls.whenComplete((answer, failure) -> answers.add(Optional.ofNullable(answer)));
        return reader.read(calls, timeoutMs);
    }

    private static List<ClientEndpoint> endpointsOf(MemberListResponse list) {
        return list.getMembersList().stream()
                .flatMap(member -> member.getClientURLsList().stream())
                .flatMap(url -> ClientEndpoint.parse(url, false).stream())
                .toList();
    }

    /** The newest list of the cluster to which most answers belong. */
    private static List<ListedMember> bestList(List<Calls> lists) {
        return lists.stream()
                .max(Comparator.comparingLong((Calls calls) -> lists.stream()
                                .filter(other -> other.status().getHeader().getClusterId()
                                        == calls.status().getHeader().getClusterId())
                                .map(other -> other.status().getHeader().getMemberId())
                                .distinct()
                                .count())
                        .thenComparingLong(calls -> calls.status().getRaftAppliedIndex()))
                .map(Calls::members)
                .map(list -> list.getMembersList().stream()
                        .map(FactCollector::listed)
                        .toList())
                .orElse(List.of());
    }

    private static ListedMember listed(Member member) {
        return new ListedMember(
                Long.toHexString(member.getID()),
                member.getName(),
                member.getPeerURLsList().stream().map(ClientEndpoint::normalize).toList(),
                member.getClientURLsList().stream()
                        .map(ClientEndpoint::normalize)
                        .toList(),
                member.getIsLearner());
    }

    /** Waits until the rules' interval has passed since the last answer. */
    static void awaitInterval(ClusterFacts first) throws InterruptedException {
        long lastMs = first.readings().stream()
                .filter(reading -> reading.contact() == Contact.ANSWERED)
                .mapToLong(Reading::timeMs)
                .max()
                .orElse(0);
        TimeUnit.MILLISECONDS.sleep(
                Math.min(DiagnosisRules.INTERVAL_MS, lastMs + DiagnosisRules.INTERVAL_MS - System.currentTimeMillis()));
    }

    @Override
    public void close() {
        readers.values().forEach(EndpointReader::close);
        var _ = loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        threads.shutdownNow();
    }
}
