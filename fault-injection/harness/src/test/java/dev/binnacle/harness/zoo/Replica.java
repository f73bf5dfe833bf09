package dev.binnacle.harness.zoo;

import dev.binnacle.harness.zoo.Packet.Kind;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What one of three nodes knows and answers. A fact counts once two nodes have it, and a read asks two nodes. So the
 * set is correct whoever believes to be the primary, and no verdict of the zoo rests on a timer. Thread-safe.
 */
final class Replica {
    static final int COUNT = 3;

    private static final long QUORUM_WAIT_MS = 1_200;

    /** No fault cuts the links of a queue, and each receive without an answer would excuse a loss. */
    private static final long QUEUE_WAIT_MS = 60_000;

    private static final long HASTY_WAIT_MS = 100;
    private static final int UNREPLICATED_COUNT = 3;

    /** More than the open calls at a kill, each of which is an unconfirmed send or excuses a loss. */
    private static final int UNSYNCED_COUNT = 24;

    /** While senders are active, a queue hands out only what exceeds this, so that a fault meets stored messages. */
    private static final int BACKLOG = 30;

    private static final long SENDERS_IDLE_NS = 3_000_000_000L;

    private final int index;
    private final Defect defect;
    private final Disk disk;
    private final BitSet facts = new BitSet();
    private final Deque<Integer> unreplicated = new ArrayDeque<>();
    private int view; // the primary is the node with this index, counted round
    private int viewOfPeers; // the latest that one of them has shown
    private int silentBeats;
    private long round; // of replication; each wait for a peer begins one
    private long confirmedRound;
    private long lastSendNs = System.nanoTime();
    private boolean hasLostData;
    private boolean isClosed;

    /** How the start has found its file. Without one, it takes all from its peers. */
    final Disk.Finding finding;

    /** @throws IOException also if its file is corrupt */
    Replica(int index, Defect defect, Disk disk) throws IOException {
        this.index = index;
        this.defect = defect;
        this.disk = disk;
        hasLostData = defect == Defect.EMPTY_RESTART && disk.deleteFacts();
        Disk.Loaded loaded = disk.load();
        finding = loaded.finding();
        if (finding == Disk.Finding.CORRUPT && defect != Defect.ERASES_ON_A_WRONG_CHECKSUM) {
            throw new IOException("the file of the facts is corrupt");
        }
        facts.or(loaded.facts());
        disk.save(facts);
    }

    synchronized int primary() {
        return view % COUNT;
    }

    /**
     * A successor serves only once a peer knows of it. A fault ends as soon as it serves, and a former primary could
     * otherwise still pass on what it has held back, so that its defect would do no harm.
     */
    synchronized Packet answer(Packet request) throws IOException, InterruptedException {
        boolean isPrimary = primary() == index && viewOfPeers >= view;
        return switch (request.kind()) {
            case ADD, ADD_AGAIN -> isPrimary ? add(request) : new Packet(Kind.REFUSED, 0);
            case READ -> isPrimary ? read(defect != Defect.STALE_READS) : new Packet(Kind.REFUSED, 0);
            case SEND -> send(request.number());
            case TAKE -> take();
            case ARE_YOU_THE_PRIMARY -> new Packet(isPrimary ? Kind.OK : Kind.REFUSED, 0);
            case SYNC -> {
                merge(request);
                yield state();
            }
            case HEARTBEAT -> new Packet(Kind.OK, 0);
            default -> throw new IOException("a node does not serve " + request.kind());
        };
    }

    private Packet add(Packet request) throws IOException, InterruptedException {
        boolean isNew = request.kind() == Kind.ADD_AGAIN && defect == Defect.RETRY_RUNS_TWICE;
        int fact = isNew ? Facts.addedAgain(request.number()) : Facts.added(request.number());
        if (defect != Defect.ACK_BEFORE_REPLICATION) {
            return commit(fact, 0, QUORUM_WAIT_MS);
        }
        unreplicated.add(fact);
        return unreplicated.size() > UNREPLICATED_COUNT
                ? commit(unreplicated.remove(), 0, QUORUM_WAIT_MS)
                : new Packet(Kind.OK, 0);
    }

    private Packet send(int value) throws IOException, InterruptedException {
        lastSendNs = System.nanoTime();
        return commit(Facts.added(value), 0, QUEUE_WAIT_MS);
    }

    /** Two nodes may hand out the same message, which at least once allows. The answer 0 means none. */
    private Packet take() throws IOException, InterruptedException {
        if (Facts.values(facts).size() < BACKLOG) {
            return new Packet(Kind.REFUSED, 0); // so the first fault waits for them, however slow the machine is
        }
        List<Integer> waiting = Facts.untakenValues(facts);
        return waiting.size() > (System.nanoTime() - lastSendNs < SENDERS_IDLE_NS ? BACKLOG : 0)
                ? commit(Facts.taken(waiting.getFirst()), waiting.getFirst(), QUEUE_WAIT_MS)
                : new Packet(Kind.OK, 0);
    }

    private Packet commit(int fact, int result, long waitMs) throws IOException, InterruptedException {
        facts.set(fact);
        save();
        if (defect == Defect.TWO_PRIMARIES) {
            awaitPeer(HASTY_WAIT_MS);
            return new Packet(Kind.OK, result);
        }
        return new Packet(awaitPeer(waitMs) ? Kind.OK : Kind.NO_QUORUM, result);
    }

    /** The second round stores at a peer what the read returns, so that no later read misses it. */
    private Packet read(boolean asksPeers) throws InterruptedException {
        boolean isCurrent = !asksPeers || awaitPeer(QUORUM_WAIT_MS);
        BitSet seen = (BitSet) facts.clone();
        unreplicated.forEach(seen::set);
        return new Packet(isCurrent && (!asksPeers || awaitPeer(QUORUM_WAIT_MS)) ? Kind.OK : Kind.NO_QUORUM, 0, seen);
    }

    private boolean awaitPeer(long limitMs) throws InterruptedException {
        long awaited = ++round;
        long endNs = System.nanoTime() + limitMs * 1_000_000;
        notifyAll();
        while (confirmedRound < awaited && !isClosed && endNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
        }
        return confirmedRound >= awaited;
    }

    /** Returns the current round once it is a later one, or after the time. */
    synchronized long awaitRoundAfter(long done, long limitMs) throws InterruptedException {
        long endNs = System.nanoTime() + limitMs * 1_000_000;
        while (round == done && endNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
        }
        return round;
    }

    synchronized Packet state() {
        return new Packet(Kind.SYNC, view, (BitSet) facts.clone());
    }

    /** A peer has stored the state of this round, and has answered with its own. */
    synchronized void confirm(long sentRound, Packet peerState) throws IOException {
        merge(peerState);
        if (sentRound > confirmedRound) {
            confirmedRound = sentRound;
            notifyAll();
        }
    }

    private void merge(Packet peerState) throws IOException {
        BitSet before = (BitSet) facts.clone();
        viewOfPeers = Math.max(viewOfPeers, peerState.number());
        if (peerState.number() > view && !(defect == Defect.NO_STEP_DOWN && primary() == index)) {
            if (defect.dropsWhatADeposedPrimaryHas() && primary() == index) {
                facts.clear();
            }
            unreplicated.clear();
            view = peerState.number();
            silentBeats = 0;
        }
        hasLostData &= primary() == index;
        if (!hasLostData && (peerState.number() == view || !defect.dropsWhatADeposedPrimaryHas())) {
            facts.or(peerState.facts());
        }
        if (!facts.equals(before)) {
            save();
        }
    }

    /**
     * Lets the next node in line take over from a silent primary. It counts the heartbeats that the third node has
     * answered, so neither a node that is cut off nor a machine that stands still causes a failover.
     */
    synchronized void noteAnswerOf(int peer, int beatsToFailover) {
        silentBeats = peer == primary() || index == primary() ? 0 : silentBeats + 1;
        if (silentBeats >= beatsToFailover && (view + 1) % COUNT == index) {
            view++;
        }
    }

    private void save() throws IOException {
        if (isClosed) {
            throw new IOException("the node has stopped");
        }
        BitSet saved = (BitSet) facts.clone();
        if (defect == Defect.ACK_BEFORE_SYNC) {
            Facts.values(facts).reversed().stream()
                    .limit(UNSYNCED_COUNT)
                    .forEach(value -> saved.clear(Facts.added(value)));
        }
        disk.save(saved);
    }

    /** The peers follow it. */
    synchronized void eraseAll() {
        Facts.values(facts).forEach(value -> facts.set(Facts.taken(value)));
        round++;
        notifyAll();
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
