package dev.binnacle.simulation.diagnosis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.binnacle.diagnosis.ClusterFacts;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.ListedMember;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.Diagnosis;
import dev.binnacle.diagnosis.DiagnosisRules;
import dev.binnacle.diagnosis.MetricSamples;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.LostCluster;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A simulated cluster with writing clients, as an operator meets it. Its members are numbered from 1. */
final class OperatedCluster {
    static final long FOREVER_MS = 10_000_000;

    private static final int STEP_MS = 50;
    private static final int AWAITED_MS_MAX = 60_000;

    final SimulationRandom random;
    /** The members that only the operator cannot reach. */
    final Set<Integer> hidden = new TreeSet<>();
    /** The keys whose puts have succeeded. */
    final Set<String> acknowledged = new TreeSet<>();

    private final SimulatedCluster cluster;
    private final EventQueue events;
    private final List<ListedMember> listed = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private int keyCount;
    private boolean isWriting = true;

    /** Returns when all members serve. */
    OperatedCluster(long seed, int size, SimulationRandom random) {
        this.random = random;
        this.cluster = Simulation.start(
                new SimulationScenario(seed, SimulationConfig.physical(size, random.nextBoolean(0.5)), 0, List.of()),
                new Timeline(false));
        this.events = cluster.context().events();
        await(
                "the start",
                () -> cluster.leader().isPresent()
                        && cluster.machines().stream().allMatch(Machine::acceptsCalls));
        pass(random.between(500, 1_500));
        cluster.members().forEach((machine, member) -> {
            String id = Long.toHexString(member.memberId());
            numbers.put(id, machine.number());
            listed.add(new ListedMember(id, member.name(), member.peerUrls(), List.of(endpointOf(machine)), false));
        });
    }

    List<Integer> numbers() {
        return IntStream.rangeClosed(1, cluster.machines().size()).boxed().toList();
    }

    List<Integer> othersThan(int member) {
        return numbers().stream().filter(other -> other != member).toList();
    }

    int numberOf(String id) {
        return numbers.getOrDefault(id, 0);
    }

    int leader() {
        await("a leader", () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow().number();
    }

    private Machine machine(int number) {
        return cluster.machines().get(number - 1);
    }

    void perform(ActionType type, long... arguments) {
        cluster.perform(new ScenarioAction(
                events.nowMs(), type, Arrays.stream(arguments).boxed().toList()));
    }

    void every(int intervalMs, Runnable action) {
        action.run();
        events.schedule(intervalMs, () -> every(intervalMs, action));
    }

    void pass(long durationMs) {
        long endMs = events.nowMs() + durationMs;
        while (events.runNext(endMs)) {
            // each call runs one event
        }
    }

    private void await(String what, BooleanSupplier condition) {
        for (int waitedMs = 0; !condition.getAsBoolean(); waitedMs += STEP_MS) {
            if (waitedMs > AWAITED_MS_MAX) {
                throw new AssertionError("waited in vain for " + what);
            }
            pass(STEP_MS);
        }
    }

    // ---- clients

    /** From now on, clients put a new key at this interval, each time through a random member. */
    void write(int intervalMs, int valueBytes) {
        every(intervalMs, () -> put(random.pick(numbers()), valueBytes));
    }

    void put(int member, int valueBytes) {
        if (isWriting) {
            String key = "key" + keyCount++;
            PutRequest request = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFrom(new byte[valueBytes]))
                    .build();
            call(machine(member), KVGrpc.getPutMethod(), request, response -> acknowledged.add(key));
        }
    }

    private static <Q, R> void call(Machine machine, MethodDescriptor<Q, R> method, Q request, Consumer<R> onResponse) {
        if (machine.acceptsCalls()) {
            ClientCall<Q> call = machine.call(method, Caller.ROOT, new ClientCall.Listener<>() {
                @Override
                public void onMessage(R response) {
                    onResponse.accept(response);
                }

                @Override
                public void onClose(Status status) {}
            });
            call.send(request);
            call.halfClose();
        }
    }

    // ---- the operator

    /** Reads the members as the command does. With a login that fails, the operator gets no list of the members. */
    Diagnosis diagnose(boolean getsList) {
        ClusterFacts before = read(getsList);
        long lastMs = before.readings().stream()
                .filter(reading -> reading.contact() == Contact.ANSWERED)
                .mapToLong(Reading::timeMs)
                .max()
                .orElse(0);
        pass(Math.max(0, lastMs + DiagnosisRules.INTERVAL_MS - events.nowMs()));
        return DiagnosisRules.diagnose(before, read(getsList));
    }

    private ClusterFacts read(boolean getsList) {
        List<Reading> readings = new ArrayList<>();
        List<Machine> waiting = new ArrayList<>(cluster.machines());
        for (int waitedMs = 0; waitedMs < DiagnosisRules.ANSWER_TIMEOUT_MS && !waiting.isEmpty(); waitedMs += STEP_MS) {
            for (Machine machine : List.copyOf(waiting)) {
                if (!machine.isPaused() && !hidden.contains(machine.number())) {
                    waiting.remove(machine);
                    readings.add(machine.registry()
                            .map(registry -> readingOf(machine, Contact.ANSWERED, scrape(registry)))
                            .orElse(readingOf(machine, Contact.NOT_LISTENING, MetricSamples.NONE)));
                }
            }
            pass(STEP_MS);
        }
        waiting.forEach(machine -> readings.add(readingOf(machine, Contact.SILENT, MetricSamples.NONE)));
        return new ClusterFacts(getsList ? listed : List.of(), readings);
    }

    private Reading readingOf(Machine machine, Contact contact, MetricSamples samples) {
        return new Reading(
                endpointOf(machine),
                events.nowMs(),
                contact,
                contact == Contact.ANSWERED ? "" : contact.name(),
                samples);
    }

    private static String endpointOf(Machine machine) {
        return "http://m" + machine.number() + ":2379";
    }

    private static MetricSamples scrape(PrometheusRegistry registry) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create()
                    .write(text, registry.scrape(name -> name.startsWith("etcd_") || name.startsWith("binnacle_")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return MetricSamples.parse(text.toString(UTF_8));
    }

    long appliedIndexOf(int member) {
        return machine(member).appliedIndex();
    }

    /** Stops all members, starts this one with {@code --force-new-cluster}, and returns its keys. */
    Set<String> recoverFrom(int survivor) {
        isWriting = false;
        machine(survivor).heal();
        LostCluster lost = new LostCluster(cluster.context().state(), machine(survivor), 0);
        lost.begin(cluster.machines(), false);
        await("the new cluster", lost::isRecovered);
        List<Set<String>> found = new ArrayList<>();
        ByteString all = ByteString.copyFrom(new byte[1]);
        call(
                machine(survivor),
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder()
                        .setKey(all)
                        .setRangeEnd(all)
                        .setKeysOnly(true)
                        .build(),
                range -> found.add(new TreeSet<>(range.getKvsList().stream()
                        .map(record -> record.getKey().toStringUtf8())
                        .toList())));
        await("the keys of the new cluster", () -> !found.isEmpty());
        return found.get(0);
    }
}
