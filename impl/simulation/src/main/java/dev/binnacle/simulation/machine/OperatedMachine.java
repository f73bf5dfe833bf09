package dev.binnacle.simulation.machine;

import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import io.grpc.MethodDescriptor;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A {@link Machine} as its operator sees it: a power switch, flags, volumes, and the tools that restore data. */
public final class OperatedMachine {
    private final Machine machine;
    private final SimulationRandom random;
    private List<Integer> listed = List.of();
    private List<String> backedUpKeys = List.of();

    /** A continuous backup, which shows that there is a cluster. */
    private final class Backup implements InitialData {
        @Override
        public Optional<String> obstacle() {
            return Optional.of("the backup holds the data of a cluster. Bring its volumes back, or restore it");
        }

        @Override
        public Optional<String> laterBackup(DataDirRecord record) {
            return backedUpKeys.isEmpty() || keys().containsAll(backedUpKeys)
                    ? Optional.empty()
                    : Optional.of("the backup has later writes than this member. Restore the backup instead");
        }
    }

    /** A snapshot of both volumes of a machine. */
    public static final class Volumes {
        private final SimulatedDataDir.Snapshot snapshot;

        private Volumes(SimulatedDataDir.Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        /** The keys that a restore from this snapshot brings back. */
        public List<String> keys() {
            return SimulatedRestore.keysOf(snapshot.database().contents());
        }
    }

    /** The order to continue with one survivor. */
    public static final class Rescue {
        private final OperatedMachine survivor;
        private final List<OperatedMachine> members;
        private final Instant decidedAt;
        private final Map<Integer, SimulatedRescue> flags = new TreeMap<>();
        private final Runnable onBeginning;
        private boolean hasBegun;

        /** @param onBeginning runs just before the first member sets its data aside */
        public Rescue(
                OperatedMachine survivor, List<OperatedMachine> members, Instant decidedAt, Runnable onBeginning) {
            this.survivor = survivor;
            this.members = members;
            this.decidedAt = decidedAt;
            this.onBeginning = onBeginning;
        }

        private void begin() {
            if (!hasBegun) {
                hasBegun = true;
                onBeginning.run();
            }
        }
    }

    /** @param random is used for the copies of volumes, and for the ids that a restore chooses */
    public OperatedMachine(int number, SimulationConfig config, SimulationContext context, SimulationRandom random) {
        this.machine = new Machine(number, config, context, random.split(), () -> Optional.of(listed));
        this.random = random;
    }

    /** Switches these machines off for good, and returns what they have shared. */
    public static SimulationContext retire(List<Machine> machines) {
        SimulationContext context = machines.get(0).context();
        context.state().end();
        machines.forEach(Machine::switchOff);
        return context;
    }

    public Machine machine() {
        return machine;
    }

    public int number() {
        return machine.number();
    }

    public void switchOn() {
        machine.switchOn();
    }

    public void switchOff() {
        machine.switchOff();
    }

    public boolean acceptsCalls() {
        return machine.acceptsCalls();
    }

    /** Only while it {@link #acceptsCalls}. A call that fails has no response. */
    public <Q, R> void call(MethodDescriptor<Q, R> method, Q request, Consumer<R> onResponse) {
        PodSet.call(machine, method, request, onResponse);
    }

    /** Why the member does not serve, in its own words. */
    public String hindrance() {
        return machine.hindrance();
    }

    public String peerUrl() {
        return machine.peerUrl().toString();
    }

    public long memberId() {
        return machine.dataDir().identity().orElseThrow().memberId();
    }

    /** The time of a clock that is right. */
    public Instant now() {
        return Instant.ofEpochMilli(
                SimulatedProcess.FIRST_WALL_TIME_MS + machine.context().events().nowMs());
    }

    public void setClockError(long aheadMs) {
        machine.jumpClock(aheadMs - machine.clockJumpMs());
    }

    // ---- flags, which take effect at the next start

    public void setFlag(String flag, Object value) {
        machine.flags().set(flag, value);
    }

    public void setState(String state) {
        machine.flags().fixState(state);
    }

    public boolean isAuto() {
        return machine.flags().hasState("auto");
    }

    /** Sets {@code --initial-cluster}. */
    public void setList(List<OperatedMachine> members) {
        listed = members.stream().map(OperatedMachine::number).toList();
    }

    /** Whether it would ask no peer if it were empty. */
    public boolean listsOnlyItself() {
        return listed.equals(List.of(number()));
    }

    /** Whether it knows no other member. Only while it {@link #acceptsCalls}. */
    public boolean isAlone() {
        return machine.clientPort().view().members().size() <= 1;
    }

    public void setRescue(Rescue order) {
        SimulatedRescue flag = order.flags.computeIfAbsent(
                number(),
                any -> new SimulatedRescue(
                        machine, order.survivor.machine, machinesOf(order.members), order.decidedAt, order::begin));
        flag.setBackup(new Backup());
        setInitialData(flag);
    }

    public void setInitialRestore(Volumes backup) {
        setInitialData(
                new SimulatedInitialRestore(machine, backup.snapshot.database().contents()));
    }

    /** It has a continuous backup with these keys. */
    public void setBackup(List<String> keys) {
        backedUpKeys = keys;
        setInitialData(new Backup());
    }

    /** As a start without {@code --backup-url}, for a member that has data. */
    public void giveUpBackedUpKeys() {
        backedUpKeys = List.of();
    }

    public void clearInitialRestore() {
        setInitialData(InitialData.NONE);
    }

    /** The real parser of the flags gets the value too, because it must not keep the member from starting. */
    private void setInitialData(InitialData data) {
        machine.flags().setInitialData(data);
        setFlag("initial-restore", data.source());
    }

    // ---- volumes, which change only while the machine is off

    public Volumes takeSnapshot() {
        return new Volumes(machine.dataDir().takeSnapshot(random));
    }

    public void goBack(Volumes ofLog, Volumes ofData) {
        machine.goBack(ofLog.snapshot, ofData.snapshot, random);
    }

    /** The disks of others have gone back, so this member may have to give up intact files. */
    public void allowHealing() {
        machine.allowHealing();
    }

    /** The restored data has been used, so the member may heal like any other after a loss. */
    public void forgetRestore() {
        machine.dataDir().allowHealing();
    }

    public void loseMarks() {
        machine.dataDir().loseLineage();
    }

    public void empty() {
        machine.wipe(Machine.Loss.DATA_DIR, 0);
    }

    public void restore(Volumes backup, List<OperatedMachine> all, boolean isForClients) {
        SimulatedRestore.toDataDir(
                backup.snapshot.database().contents(), machine, machinesOf(all), isForClients, random);
    }

    /** As a restore that gets only {@code --data-dir}. */
    public void restoreWithoutFlags(Volumes backup) {
        SimulatedRestore.withoutFlags(backup.snapshot.database().contents(), machine, random);
    }

    /** Writes what the move at the first start makes of the files of {@code etcdutl snapshot restore}. */
    public void restoreWithEtcdutl(Volumes backup, List<OperatedMachine> all, boolean isForClients) {
        SimulatedRestore.asEtcdutl(
                backup.snapshot.database().contents(), machine, machinesOf(all), isForClients, random);
    }

    /** Leaves the files that the move would have written if this member had run etcd so far. */
    public void moveFromEtcd() {
        SimulatedRestore.asMovedFromEtcd(machine, random);
    }

    /** Whether there is data, and the log continues the database. */
    public boolean hasWholeData() {
        return machine.dataDir().isWhole();
    }

    /** The keys that a rescue with this survivor keeps. */
    public List<String> keys() {
        return SimulatedRestore.keysOf(machine.dataDir().withWholeLog());
    }

    private static List<Machine> machinesOf(List<OperatedMachine> all) {
        return all.stream().map(OperatedMachine::machine).toList();
    }
}
