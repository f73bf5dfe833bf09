package dev.binnacle.harness.zoo;

import dev.binnacle.harness.zoo.Packet.Kind;
import dev.binnacle.harness.zoo.Packet.Wire;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A node of the zoo with its ports and threads, in the test's JVM or as a command. It knows nothing of the harness. */
final class Server implements AutoCloseable {
    private static final long BEAT_MS = 400;
    private static final int BACKLOG = 100;
    private static final int PEER_TIMEOUT_MS = 2_000;

    /** A relay first finds out who calls, which takes seconds on a busy machine. */
    private static final int FIRST_ANSWER_TIMEOUT_MS = 20_000;

    /** How the nodes reach each other. Under packet filters, only datagrams pass a link that works in one direction. */
    enum Network {
        LOOPBACK,
        LOOPBACK_WITH_DATAGRAMS,
        HOSTS_WITH_DATAGRAMS;

        String hostOf(int index) {
            return this == HOSTS_WITH_DATAGRAMS ? "n" + (index + 1) : "127.0.0.1";
        }

        InetSocketAddress listeningAt(int port) {
            return this == HOSTS_WITH_DATAGRAMS
                    ? new InetSocketAddress(port)
                    : new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        }
    }

    /**
     * The lists have a port for each node.
     *
     * @param keepsConnections whether it uses one connection for all its replication to a peer
     * @param announcedPorts which it gives to clients that ask for the primary
     */
    record Settings(
            int index,
            Defect defect,
            Path directory,
            Network network,
            long startMs,
            int beatsToFailover,
            boolean keepsConnections,
            int clientPort,
            List<Integer> heartbeatPorts,
            List<Integer> replicationPorts,
            List<Integer> announcedPorts) {
        List<String> words() {
            return Stream.concat(
                            Stream.of(
                                    index,
                                    defect,
                                    directory,
                                    network,
                                    startMs,
                                    beatsToFailover,
                                    keepsConnections,
                                    clientPort),
                            Stream.of(heartbeatPorts, replicationPorts, announcedPorts)
                                    .flatMap(List::stream))
                    .map(String::valueOf)
                    .toList();
        }

        static Settings parse(String[] words) {
            List<Integer> ports = Stream.of(words).skip(8).map(Integer::valueOf).toList();
            return new Settings(
                    Integer.parseInt(words[0]),
                    Defect.valueOf(words[1]),
                    Path.of(words[2]),
                    Network.valueOf(words[3]),
                    Long.parseLong(words[4]),
                    Integer.parseInt(words[5]),
                    Boolean.parseBoolean(words[6]),
                    Integer.parseInt(words[7]),
                    ports.subList(0, Replica.COUNT),
                    ports.subList(Replica.COUNT, 2 * Replica.COUNT),
                    ports.subList(2 * Replica.COUNT, 3 * Replica.COUNT));
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final Settings settings;
    private final Replica replica;
    private final Misreading misreading;
    private final Set<AutoCloseable> sockets = ConcurrentHashMap.newKeySet();
    private final List<Thread> acceptors = new ArrayList<>();
    private volatile boolean isClosed;

    /** Returns when the node listens. */
    Server(Settings settings) throws IOException, InterruptedException {
        this.settings = settings;
        Path beyondFaults = settings.directory().resolveSibling("started-" + settings.index());
        boolean isRestart = !beyondFaults.toFile().createNewFile();
        Thread.sleep(isRestart ? settings.startMs() : 0);
        Disk disk = new Disk(settings.directory());
        replica = new Replica(settings.index(), settings.defect(), disk);
        misreading = new Misreading(
                settings.index(), settings.defect(), disk, isRestart ? replica.finding : Disk.Finding.INTACT);
        listen(settings.heartbeatPorts().get(settings.index()));
        if (!(isRestart && settings.defect() == Defect.RESTART_HANGS)) {
            listen(settings.clientPort());
        }
        for (int step = 1; step < Replica.COUNT; step++) {
            int peer = (settings.index() + step) % Replica.COUNT;
            keepCalling(peer, settings.heartbeatPorts().get(peer), this::sendHeartbeats);
            keepCalling(peer, settings.replicationPorts().get(peer), this::replicate);
            if (settings.defect().needsBeacons() && settings.network() == Network.LOOPBACK) {
                keepCalling(peer, settings.heartbeatPorts().get(peer), this::sendBeacons);
            }
        }
        if (settings.defect().needsBeacons() && settings.network() != Network.LOOPBACK) {
            exchangeDatagrams();
        }
        if (settings.defect().needsItsOwnFault()) {
            spawn(this::misread);
        }
    }

    public static void main(String[] words) throws IOException, InterruptedException {
        Server server = new Server(Settings.parse(words));
        System.out.println(Instant.now() + " listening");
        server.acceptors.getFirst().join();
    }

    private static Thread spawn(Work work) {
        return Thread.ofVirtual().start(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException closed) {
                // The connection or the node has ended.
            }
        });
    }

    private void listen(int port) throws IOException {
        ServerSocket listener = new ServerSocket(
                port, BACKLOG, settings.network().listeningAt(port).getAddress());
        sockets.add(listener);
        acceptors.add(spawn(() -> {
            while (true) {
                Socket caller = listener.accept();
                spawn(() -> use(new Wire(caller), this::serve));
            }
        }));
    }

    private interface Talk {
        void over(Wire wire) throws IOException, InterruptedException;
    }

    private void use(Wire wire, Talk talk) throws IOException, InterruptedException {
        sockets.add(wire);
        try (wire) {
            if (!isClosed) {
                talk.over(wire);
            }
        } finally {
            sockets.remove(wire);
        }
    }

    private void serve(Wire caller) throws IOException, InterruptedException {
        while (true) {
            Packet request = caller.receive();
            switch (request.kind()) {
                case BEACON -> misreading.hearing.note(request.number());
                case HAVE_YOU_CAUGHT_UP ->
                    caller.send(new Packet(misreading.hasCaughtUp() ? Kind.OK : Kind.REFUSED, 0));
                case WHERE_IS_THE_PRIMARY ->
                    caller.send(new Packet(Kind.OK, settings.announcedPorts().get(replica.primary())));
                default -> caller.send(replica.answer(request));
            }
        }
    }

    private interface PeerTalk {
        void with(int peer, Wire wire) throws IOException, InterruptedException;
    }

    private void keepCalling(int peer, int port, PeerTalk talk) {
        spawn(() -> {
            while (!isClosed) {
                try {
                    use(
                            Wire.connect(settings.network().hostOf(peer), port, PEER_TIMEOUT_MS),
                            wire -> talk.with(peer, wire));
                } catch (IOException e) {
                    misreading.noteFailure(peer, e);
                    Thread.sleep(BEAT_MS);
                }
            }
        });
    }

    private void sendHeartbeats(int peer, Wire wire) throws IOException, InterruptedException {
        while (true) {
            wire.call(new Packet(Kind.HEARTBEAT, 0));
            replica.noteAnswerOf(peer, settings.beatsToFailover());
            misreading.noteAnswer(peer);
            misreading.roundTrips.measure(wire);
            Thread.sleep(BEAT_MS);
        }
    }

    private void sendBeacons(int peer, Wire wire) throws IOException, InterruptedException {
        while (true) {
            wire.send(new Packet(Kind.BEACON, misreading.hearing.beacon()));
            Thread.sleep(BEAT_MS);
        }
    }

    private void exchangeDatagrams() throws IOException {
        DatagramSocket socket = new DatagramSocket(
                settings.network().listeningAt(settings.heartbeatPorts().get(settings.index())));
        sockets.add(socket);
        spawn(() -> {
            while (true) {
                DatagramPacket beacon = new DatagramPacket(new byte[1], 1);
                socket.receive(beacon);
                misreading.hearing.note(beacon.getData()[0]);
            }
        });
        for (int step = 1; step < Replica.COUNT; step++) {
            int peer = (settings.index() + step) % Replica.COUNT;
            spawn(() -> sendDatagrams(peer));
        }
    }

    private void sendDatagrams(int peer) throws IOException, InterruptedException {
        while (!isClosed) {
            InetSocketAddress address = new InetSocketAddress(
                    settings.network().hostOf(peer), settings.heartbeatPorts().get(peer));
            try (DatagramChannel channel = DatagramChannel.open()) {
                if (!address.isUnresolved()) {
                    channel.send(ByteBuffer.wrap(new byte[] {(byte) misreading.hearing.beacon()}), address);
                }
            }
            Thread.sleep(BEAT_MS);
        }
    }

    private void misread() throws InterruptedException {
        while (!isClosed) {
            if (misreading.isDue()) {
                replica.eraseAll();
            }
            Thread.sleep(BEAT_MS);
        }
    }

    private void replicate(int peer, Wire wire) throws IOException, InterruptedException {
        long round = replica.awaitRoundAfter(-1, 0);
        wire.setTimeout(settings.keepsConnections() ? FIRST_ANSWER_TIMEOUT_MS : PEER_TIMEOUT_MS);
        do {
            replica.confirm(round, wire.call(replica.state()));
            wire.setTimeout(PEER_TIMEOUT_MS);
            misreading.noteMerge(peer);
            if (!settings.keepsConnections()) {
                wire.close();
            }
            round = replica.awaitRoundAfter(round, 2 * BEAT_MS);
        } while (settings.keepsConnections());
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        replica.close();
        try {
            for (AutoCloseable socket : sockets) {
                socket.close();
            }
            for (Thread acceptor : acceptors) {
                acceptor.join(); // until then, its port is open
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
