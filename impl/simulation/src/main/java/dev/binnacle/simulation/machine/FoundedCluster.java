package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The end of some runs: the cluster is switched off, and another one lives as it would in containers. It is founded
 * under crashes and wrong names, and then loses volumes and members. {@link PodSet} has the properties.
 */
public final class FoundedCluster {
    /** Longer than any request of a member that looks for its cluster. */
    private static final int SILENCE_MS = 8_000;

    private static final byte[] KEY = "only in the backup".getBytes(UTF_8);

    private final PodSet pods;
    private final List<Machine> machines;
    private final SimulatedNames names;
    private final SimulationRandom random;
    private boolean doesBackupObject;
    private boolean hasOtherData;

    private FoundedCluster(PodSet pods, SimulationRandom random) {
        this.pods = pods;
        this.machines = pods.machines;
        this.names = pods.context.network().names();
        this.random = random;
    }

    /** @param time lets so many milliseconds pass */
    public static void run(List<Machine> former, SimulationScenario scenario, LongConsumer time) {
        SimulationContext context = former.get(0).context();
        context.state().end();
        former.forEach(Machine::switchOff);
        SimulationRandom random = new SimulationRandom(scenario.seed()).split();
        FoundedCluster cluster =
                new FoundedCluster(new PodSet(context, scenario.config(), random.split(), time), random);
        if (random.nextBoolean(0.3)) {
            cluster.growFromOne();
            return;
        }
        cluster.install(random.pick(List.of(3, 5)));
        cluster.disturbFounding();
        Machine healed = cluster.loseVolumeAndTakeAddress();
        if (random.nextBoolean(0.3)) {
            cluster.removeAndAdd(healed);
        } else {
            cluster.loseMajorityAndThenAll();
        }
    }

    /** Two more replicas get flags that list three members. They must wait until they are added. */
    private void growFromOne() {
        String state = random.pick(List.of("new", "new", "auto"));
        Machine first = pods.add(1, state);
        pods.awaitWrites("alone", machines);
        List<Machine> added = List.of(pods.add(3, state), pods.add(3, state));
        pods.pass(3_000);
        first.crashFor(random.between(0, SILENCE_MS));
        pods.awaitWrites("after its restart", List.of(first));
        for (Machine machine : added) {
            addMember(first, machine);
        }
    }

    private void addMember(Machine via, Machine added) {
        pods.changeMembers(
                via,
                ClusterGrpc.getMemberAddMethod(),
                MemberAddRequest.newBuilder()
                        .addPeerURLs(added.peerUrl().toString())
                        .build());
        pods.awaitWrites("after an addition", List.of(via, added));
    }

    private void install(int size) {
        boolean restores = random.nextBoolean(0.3);
        boolean hasPassword = random.nextBoolean(0.4);
        pods.requireOfServingMembers(view -> !doesBackupObject
                && !hasOtherData
                && restores == hasKeyOfBackup(view)
                && hasPassword == view.authState().isEnabled());
        for (int i = 0; i < size; i++) {
            Machine machine = pods.add(size, "auto");
            machine.flags().set("root-password", hasPassword ? "secret" : "");
            machine.flags().setInitialData(new Backup(machine, restores));
            if (random.nextBoolean(0.2)) {
                URI ownName = URI.create("http://pod-" + machine.number() + ":2380");
                machine.flags().set("initial-advertise-peer-urls", ownName);
                names.forget(ownName);
                pods.context.events().schedule(random.between(0, 2_000), () -> names.point(ownName, machine.peerUrl()));
            }
        }
    }

    /** The first machine keeps its volume, because it may have the only copy of restored data. */
    private void disturbFounding() {
        Machine unlucky = random.pick(machines.subList(1, machines.size()));
        boolean mayLoseVolume = true;
        for (int count = random.between(0, 12); count > 0; count--) {
            pods.pass(random.between(1, 600));
            Machine machine = random.pick(machines);
            int durationMs = random.between(0, 1_500);
            switch (random.between(0, 5)) {
                case 0 -> machine.crashFor(durationMs);
                case 1 -> machine.crashDuringWrite(random.between(1, 3), durationMs);
                case 2 -> machine.pause(durationMs);
                case 3 -> names.forget(machine.peerUrl());
                case 4 -> names.point(machine.peerUrl(), random.pick(machines).peerUrl());
                default -> {
                    if (mayLoseVolume) {
                        unlucky.wipe(Machine.Loss.DATA_DIR, durationMs);
                    }
                    mayLoseVolume = false;
                }
            }
            correctNameAfter(durationMs, machine);
        }
        pods.pass(2_000);
        machines.forEach(Machine::heal);
        pods.awaitWrites("after the founding", machines);
    }

    private void correctNameAfter(long durationMs, Machine machine) {
        pods.context.events().schedule(durationMs, () -> names.point(machine.peerUrl(), machine.peerUrl()));
    }

    /** One machine returns empty, with the address to which the name of another one still leads. */
    private Machine loseVolumeAndTakeAddress() {
        Machine emptied = random.pick(machines);
        Machine moved = otherThan(emptied);
        emptied.wipe(Machine.Loss.DATA_DIR, random.between(0, 1_000));
        moved.crashFor(SILENCE_MS);
        names.point(moved.peerUrl(), emptied.peerUrl());
        correctNameAfter(SILENCE_MS, moved);
        pods.awaitWrites("after the loss of a volume", machines);
        return emptied;
    }

    private Machine otherThan(Machine machine) {
        return random.pick(machines.stream().filter(other -> other != machine).toList());
    }

    private void removeAndAdd(Machine machine) {
        Machine via = otherThan(machine);
        long memberId = machine.dataDir().identity().orElseThrow().memberId();
        pods.changeMembers(
                via,
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(memberId).build());
        pods.pass(random.between(0, 3_000));
        pods.context.events().schedule(random.between(0, 2_000), () -> machine.crashFor(0));
        addMember(via, machine);
    }

    private void loseMajorityAndThenAll() {
        int majority = machines.size() / 2 + 1;
        List<Machine> survivors = machines.subList(majority, machines.size());
        survivors.forEach(machine -> machine.crashFor(SILENCE_MS));
        // The name of a survivor may lead to an empty member, whose answer must not count for it.
        for (Machine survivor : survivors) {
            if (random.nextBoolean(0.5)) {
                names.point(
                        survivor.peerUrl(),
                        machines.get(random.between(0, majority - 1)).peerUrl());
                correctNameAfter(SILENCE_MS, survivor);
            }
        }
        machines.subList(0, majority).forEach(machine -> machine.wipe(Machine.Loss.DATA_DIR, 0));
        pods.pass(SILENCE_MS + 3_000);

        hasOtherData = random.nextBoolean(0.5);
        doesBackupObject = !hasOtherData;
        survivors.forEach(machine -> machine.wipe(Machine.Loss.DATA_DIR, 0));
        pods.pass(SILENCE_MS);
        doesBackupObject = false;
        hasOtherData = false;
        pods.forgetWrites();
        pods.awaitWrites("after the loss of all volumes", machines);
    }

    private static MemoryBackend backupFor(List<ClusterMember> members) {
        MemoryBackend contents = new MemoryBackend();
        contents.append(2, 0, new MvccKeyValue(KEY, 2, 2, 1, KEY, 0));
        KeySpace keySpace = KeySpace.open(contents, StoreConfig.DEFAULT);
        keySpace.bootstrap(members);
        keySpace.markApplied(members.size() + 1L, 1);
        contents.flush();
        return contents;
    }

    private static boolean hasKeyOfBackup(View view) {
        return view.range(RangeQuery.single(KEY)).result() instanceof Result.Range range && range.count() == 1;
    }

    /** Stands in for the backup, which may speak against a founding, and may be restored. */
    private final class Backup implements InitialData {
        private final Machine machine;
        private final boolean restores;

        Backup(Machine machine, boolean restores) {
            this.machine = machine;
            this.restores = restores;
        }

        @Override
        public String source() {
            return restores ? "the backup" : "";
        }

        @Override
        public Optional<String> obstacle() {
            return doesBackupObject ? Optional.of("the backup holds data") : Optional.empty();
        }

        /** One volume with other data must keep all members from founding a cluster. */
        @Override
        public Optional<String> otherData() {
            boolean isLast = machine == machines.getLast();
            return hasOtherData && isLast ? Optional.of("another folder") : Optional.empty();
        }

        @Override
        public void restore(List<ClusterMember> members, DataDirRecord record) {
            machine.dataDir().fill(backupFor(members), record);
        }
    }
}
