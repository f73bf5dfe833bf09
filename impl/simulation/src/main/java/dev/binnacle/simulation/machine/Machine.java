package dev.binnacle.simulation.machine;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.node.StoreApplication;
import dev.binnacle.node.corruption.DataDiffersException;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Termination;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.wal.format.WalException;
import io.grpc.MethodDescriptor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A host with a disk and a clock that runs one member, and starts it again when it ends, as systemd does. */
public final class Machine {
    /** Maximum deviation of a machine's clock from virtual time, in both directions. */
    public static final int CLOCK_SPREAD_PERCENT = 15;

    private static final int RESTART_MS = 300;
    private static final int OPERATIONS_PER_FORCE = 2;
    private static final int OPERATIONS_PER_BATCH_MAX = 12;

    private final int number;
    private final SimulationContext context;
    private final SimulationRandom random;
    private final MemberFlags flags;
    private final int clockPercent;
    private final MachineSpeed speed;
    private final SimulatedDataDir dataDir;
    private final List<Runnable> startListeners = new ArrayList<>();
    private final Supplier<Optional<List<Integer>>> initialCluster;
    private final boolean isFounder;
    private SimulationConfig.DiskSettings diskSettings;
    private long clockJumpMs;
    private long pausedUntilMs;
    private long hangingUntilMs;
    private long storeStalledUntilMs;
    private long downUntilMs;
    private boolean hasDiskFault;
    private boolean hasEverLostData;
    private boolean isRetired;
    private String lastExit = "";

    // of the running process
    private @Nullable SimulatedProcess process;
    private @Nullable Member<?> member;
    private @Nullable View view;
    private long outputsUntilCrash;
    private long forcesUntilCrash;
    private long downMs;
    private boolean isLosingPower;

    /** @param initialCluster the machines for {@code --initial-cluster}; empty while this one has not been added */
    public Machine(
            int number,
            SimulationConfig config,
            SimulationContext context,
            SimulationRandom random,
            Supplier<Optional<List<Integer>>> initialCluster) {
        this.number = number;
        this.context = context;
        this.random = random;
        this.initialCluster = initialCluster;
        this.isFounder = number <= config.members().voterCount();
        this.flags = new MemberFlags(config, number, random.split());
        this.clockPercent = random.between(100 - CLOCK_SPREAD_PERCENT, 100 + CLOCK_SPREAD_PERCENT);
        this.speed = new MachineSpeed(context.events(), random);
        this.diskSettings = config.disk();
        this.dataDir = new SimulatedDataDir(this);
    }

    // ---- start and end

    /** Does nothing if the member runs, is meant to be down, or was removed. */
    public void start() {
        if (process != null || isRetired || context.events().nowMs() < downUntilMs) {
            return;
        }
        Optional<List<Integer>> cluster = initialCluster.get();
        if (cluster.isEmpty()) {
            context.events().schedule(RESTART_MS, this::start);
            return;
        }
        startListeners.forEach(Runnable::run);
        startListeners.clear();
        MemberConfig config = flags.config(cluster.get(), !isFounder);
        SimulatedProcess started = new SimulatedProcess(this, config, random.split());
        process = started;
        member = StoreApplication.start(config, started, new Member.Listener() {});
        var _ = member.termination().thenAccept(reason -> context.events().schedule(0, () -> onExit(started, reason)));
    }

    private void onExit(SimulatedProcess ended, Termination reason) {
        if (process != ended) {
            return;
        }
        context.timeline().addEnd(context.events().nowMs(), number, "ends: " + reason.reason());
        Throwable cause = reason.cause();
        if (isLosingPower) {
            losePower(downMs);
            return;
        }
        if (cause != null && !isExplained(cause)) {
            context.events()
                    .fail(
                            reason.isBug()
                                    ? cause
                                    : new InvariantViolation("NoNeedlessExit", "m" + number + ": " + reason.reason()));
        }
        isRetired = reason.isRemoval();
        lastExit = reason.reason();
        endProcess(false, cause == null ? downMs : RESTART_MS);
    }

    private boolean isExplained(Throwable cause) {
        if (cause instanceof WalException || cause.getCause() instanceof IOException) {
            return hasDiskFault;
        }
        // The cluster of a new member may be unreachable, or have other members by now.
        return (!isFounder || flags.hasState("existing"))
                && cause instanceof StartException
                && !(cause instanceof DataDiffersException);
    }

    private void endProcess(boolean isPowerLost, long durationMs) {
        Objects.requireNonNull(process).end(!isPowerLost || random.nextBoolean(0.5));
        process = null;
        member = null;
        view = null;
        outputsUntilCrash = 0;
        forcesUntilCrash = 0;
        isLosingPower = false;
        dataDir.onProcessEnd(isPowerLost, random);
        downUntilMs = context.events().nowMs() + durationMs;
        context.events().schedule(durationMs + 1, this::start);
    }

    /** What waits for the log may reach the files in part. Data that was not forced may be lost in any combination. */
    public void crashFor(long durationMs) {
        if (process != null) {
            cutPowerSoon();
            process.runWalThread();
            losePower(durationMs);
        }
    }

    private void cutPowerSoon() {
        if (!isLosingPower) {
            isLosingPower = true;
            dataDir.logFiles()
                    .cutPowerAfter(random.between(
                            0, random.nextBoolean(0.5) ? OPERATIONS_PER_FORCE : OPERATIONS_PER_BATCH_MAX));
        }
    }

    private void losePower(long durationMs) {
        context.timeline().addEnd(context.events().nowMs(), number, "loses power");
        endProcess(true, durationMs);
    }

    /** Crashes during a step of the core, right before the output with this number from now. */
    public void crashDuringStep(long outputCount, long durationMs) {
        outputsUntilCrash = outputCount;
        downMs = durationMs;
    }

    void beforeOutput() {
        if (outputsUntilCrash > 0 && --outputsUntilCrash == 0) {
            crashFor(downMs);
        }
    }

    /**
     * Crashes during a write of the log, the one with this number from now. The log is also written while a member
     * starts.
     */
    public void crashDuringWrite(long writeCount, long durationMs) {
        forcesUntilCrash = writeCount;
        downMs = durationMs;
    }

    void beforeForce() {
        if (process != null) {
            process.onSync();
        }
        if (forcesUntilCrash > 0 && --forcesUntilCrash == 0) {
            SimulatedProcess crashing = process;
            cutPowerSoon();
            context.events().schedule(0, () -> {
                if (process == crashing) {
                    losePower(downMs);
                }
            });
        }
    }

    /** As SIGTERM. */
    public void stopFor(long durationMs) {
        if (member != null) {
            downMs = durationMs;
            member.stop();
        }
    }

    // ---- other faults

    public void pause(long durationMs) {
        pausedUntilMs = context.events().nowMs() + durationMs;
    }

    /** No write to the disk returns for a while. */
    public void hangDisk(long durationMs) {
        hangingUntilMs = context.events().nowMs() + durationMs;
    }

    public void stallStore(long durationMs) {
        storeStalledUntilMs = context.events().nowMs() + durationMs;
    }

    public void fillDisk(long durationMs) {
        hasDiskFault = true;
        dataDir.setFull(true);
        context.events().schedule(durationMs, () -> dataDir.setFull(false));
    }

    public void failForce(long forceNumber) {
        hasDiskFault = true;
        dataDir.logFiles().failForce(forceNumber);
    }

    /** Flips a bit of confirmed data in the log. The member detects it, or it has no effect. */
    public void flipBit(long bit) {
        hasEverLostData = true;
        dataDir.flipBit(bit);
    }

    /** A file of the database is damaged, while the member may run. */
    public void damageDatabase() {
        hasEverLostData = true;
        dataDir.damageDatabase();
    }

    /** What a machine can lose. The ordinal is the argument of the action {@code wipe} in a scenario. */
    public enum Loss {
        DATA_DIR,
        LOG,
        DATABASE,
        RECORD,
        BIT_OF_RECORD
    }

    /** The machine crashes and returns without some files. */
    public void wipe(Loss loss, long durationMs) {
        crashFor(durationMs);
        hasEverLostData = true;
        if (loss == Loss.DATA_DIR || loss == Loss.LOG) {
            dataDir.wipeLog();
        }
        if (loss == Loss.DATA_DIR || loss == Loss.DATABASE) {
            dataDir.wipeDatabase();
        }
        if (loss != Loss.LOG && loss != Loss.DATABASE) {
            dataDir.loseRecord(loss != Loss.BIT_OF_RECORD);
        }
    }

    /** The machine boots without the volume of its log, or of its whole data dir. */
    public void unmount(boolean isWhole) {
        if (!dataDir.isUnmounted()) {
            crashFor(0);
            hasEverLostData = true;
            dataDir.unmount(isWhole);
        }
    }

    /**
     * The volume returns: at the next boot if the member uses the mount point, and otherwise while it waits.
     *
     * @param ifTolerable runs a loss of data only if the cluster can bear it
     */
    public void mount(Consumer<Runnable> ifTolerable) {
        Runnable mount = () -> {
            if (dataDir.usesMountPoint()) {
                crashFor(0);
            }
            dataDir.mount();
        };
        if (dataDir.isUnmounted() && dataDir.wasReplacedSinceUnmount()) {
            ifTolerable.accept(mount);
        } else if (dataDir.isUnmounted()) {
            mount.run();
        }
        dataDir.forgetVolume();
    }

    /** The member starts again, and for a while some of its calls to the file system fail. */
    public void failCalls(long durationMs) {
        hasDiskFault = true;
        crashFor(0);
        dataDir.failCallsUntil(context.events().nowMs() + durationMs);
    }

    /** Its log and its data volume return from these snapshots. No process may run. */
    void goBack(SimulatedDataDir.Snapshot ofLog, SimulatedDataDir.Snapshot ofData, SimulationRandom copying) {
        note("gets an earlier snapshot of its disk");
        dataDir.goBack(ofLog, ofData, copying);
    }

    /** The disks of others have gone back, so this member may have to give up intact files. */
    void allowHealing() {
        dataDir.allowHealing();
        hasEverLostData = true;
    }

    /** Why it does not serve, as its health checks or its last line say; empty if they give no reason. */
    public String hindrance() {
        String words = process == null ? "" : process.hindrance();
        return words.isEmpty() && view == null ? lastExit : words;
    }

    /** NoFalseAlarm: a member gives up its files only if it has lost data. */
    void requireLoss() {
        if (!hasEverLostData) {
            context.events()
                    .fail(new InvariantViolation(
                            "NoFalseAlarm", "m" + number + " sets its files aside although they are intact"));
        }
    }

    /** NoForgottenServer: a server that may have forgotten exchanges no message with one that has not. */
    void requireNoForgottenServer(Machine receiver, Message message) {
        if (dataDir.isRestored()
                && (receiver.dataDir.hasFirstEntries()
                        || receiver.dataDir.server().isUp())) {
            context.events()
                    .fail(new InvariantViolation(
                            "OneHistory",
                            "m" + number + " was restored, and m" + receiver.number
                                    + " of another history gets its message"));
        }
        if (!context.state().hasEnded()
                && dataDir.server().isForgetful()
                && receiver.dataDir.server().isUp()
                && !receiver.dataDir.hasLostRecord()) {
            context.events()
                    .fail(new InvariantViolation(
                            "NoForgottenServer",
                            "m" + number + " has lost its data, and m" + receiver.number + " gets its message: "
                                    + MessageText.of(message)));
        }
    }

    public void jumpClock(long aheadMs) {
        clockJumpMs += aheadMs;
    }

    /** Ends all faults. */
    public void heal() {
        diskSettings = SimulationConfig.DiskSettings.HEALTHY;
        speed.restore();
        mount(loss -> {});
        dataDir.failCallsUntil(0);
        dataDir.setFull(false);
        dataDir.logFiles().failForce(0);
        pausedUntilMs = 0;
        hangingUntilMs = 0;
        storeStalledUntilMs = 0;
        downUntilMs = 0;
        downMs = 0;
        outputsUntilCrash = 0;
        forcesUntilCrash = 0;
        start();
    }

    // ---- after the loss of the cluster

    /** The power fails, and the member is not started again. */
    public void switchOff() {
        crashFor(0);
        isRetired = true;
    }

    /** Starts the member without faults, also if it was removed. */
    void switchOn() {
        isRetired = false;
        lastExit = "";
        heal();
    }

    /** Opens the files as {@code binnacle export} does. Only after {@link #switchOff}. */
    StoppedMember openStopped() throws IOException, StartException {
        dataDir.leaveCluster();
        MemberConfig config = flags.config(List.of(number), false);
        SimulatedProcess tool = new SimulatedProcess(this, config, random.split());
        return StoppedMember.of(new StorageOpener<>(config.replica(), tool.files(), tool.random())
                .open()
                .orElseThrow());
    }

    /** Starts the member with {@code --force-new-cluster}. Only after {@link #switchOff}. */
    void forceNewCluster() {
        dataDir.leaveCluster();
        flags.forceNewCluster();
        isRetired = false;
        start();
    }

    // ---- clients

    /** Whether a call would reach the services. */
    public boolean acceptsCalls() {
        SimulatedClientPort port = process == null ? null : process.clientPort();
        return port != null && port.acceptsCalls();
    }

    /** Only while it {@link #acceptsCalls}. */
    public <Q, R> ClientCall<Q> call(MethodDescriptor<Q, R> method, Caller caller, ClientCall.Listener<R> listener) {
        return context.timeline()
                .call(
                        this,
                        method.getFullMethodName(),
                        listener,
                        each -> clientPort().call(method, caller, each));
    }

    /** Reads the metrics, and the pages of the peer port. Only while it {@link #acceptsCalls}. */
    public void monitor() {
        clientPort().scrape();
        for (String path : List.of("/members", "/version", "/raft/probing", "/downgrade/enabled", "/unknown")) {
            if (peerPage(path).body().length == 0) {
                throw new InvariantViolation("NoInternalError", "m" + number + " has an empty page " + path);
            }
        }
    }

    /** What an HTTP client gets on the peer port. Only while it {@link #acceptsCalls}. */
    PeerHttpResponse peerPage(String path) {
        return Objects.requireNonNull(Objects.requireNonNull(process).peerHandler())
                .onHttpRequest("GET", path, new byte[0]);
    }

    /** The metrics of the running process, from the moment at which it has opened a port for clients. */
    public Optional<PrometheusRegistry> registry() {
        return Optional.ofNullable(process).map(SimulatedProcess::registry);
    }

    SimulatedClientPort clientPort() {
        return Objects.requireNonNull(Objects.requireNonNull(process).clientPort());
    }

    // ---- state

    public int number() {
        return number;
    }

    public URI peerUrl() {
        return MemberFlags.peerUrlOf(number);
    }

    /** The member leaves its peers. Its process goes on if it heals. */
    void onMemberStop() {
        dataDir.server().reportLeaderLoss();
    }

    /** The status of the core; empty if none runs. */
    public Optional<RaftStatus> raftStatus() {
        return dataDir.server().isUp() ? Optional.of(dataDir.server().status()) : Optional.empty();
    }

    /** The newest applied entry; 0 if the running process has applied none. */
    public long appliedIndex() {
        return view == null ? 0 : view.appliedIndex();
    }

    /** Checks that the state equals that of every other member at the same index. */
    public void compareState() {
        context.state().compare(dataDir.server(), Objects.requireNonNull(view));
    }

    /** Whether the member serves, and no fault of this machine hinders it or is about to, but for a hanging disk. */
    public boolean isRunning() {
        return acceptsCalls() && !isHindered() && !hasLostData() && !flags.hasSmallQueues() && !speed.isReduced();
    }

    /** Whether a process runs that no fault hinders. It may be slow, and may have lost data. */
    public boolean hasNoFault() {
        return !isDown() && !isHindered() && !isDiskHanging();
    }

    private boolean isHindered() {
        return isPaused() || isStoreStalled() || hasDiskFault || awaitsCrash();
    }

    public boolean awaitsCrash() {
        return outputsUntilCrash + forcesUntilCrash > 0;
    }

    public boolean isDown() {
        return process == null;
    }

    public MachineSpeed speed() {
        return speed;
    }

    /** Whether data was lost that the member has not replaced. It need not have noticed. */
    public boolean hasLostData() {
        return dataDir.hasLostData();
    }

    /** Whether its disk says that the entry with this index is committed. */
    public boolean knowsCommitOf(long index) {
        LogContents log = dataDir.server().durableLog();
        return Math.max(log.hardState().commitIndex(), log.base().index()) >= index;
    }

    /** Whether it has had contact with that member, and remembers. */
    public boolean hasMet(long memberId) {
        return dataDir.hasMet(memberId);
    }

    boolean isLosingPower() {
        return isLosingPower;
    }

    public boolean isRetired() {
        return isRetired;
    }

    public boolean isPaused() {
        return context.events().nowMs() < pausedUntilMs;
    }

    boolean isStoreStalled() {
        return context.events().nowMs() < storeStalledUntilMs;
    }

    public boolean isDiskHanging() {
        return context.events().nowMs() < hangingUntilMs;
    }

    void setView(View published) {
        view = published;
    }

    void onNextStart(Runnable listener) {
        startListeners.add(listener);
    }

    private void note(String text) {
        context.timeline().add(context.events().nowMs(), number, Timeline.Kind.FAULT, () -> text);
    }

    SimulationContext context() {
        return context;
    }

    SimulatedDataDir dataDir() {
        return dataDir;
    }

    MemberFlags flags() {
        return flags;
    }

    SimulationConfig.DiskSettings diskSettings() {
        return diskSettings;
    }

    int clockPercent() {
        return clockPercent;
    }

    long clockJumpMs() {
        return clockJumpMs;
    }
}
