package dev.binnacle.harness.zoo;

import dev.binnacle.harness.zoo.Packet.Kind;
import dev.binnacle.harness.zoo.Packet.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A node of the zoo with its ports and threads, in the test's JVM or as a command. It knows nothing of the harness. */
final class Server implements AutoCloseable {
    private static final long BEAT_MS = 400;
    private static final String HOST = "127.0.0.1";
    private static final int BACKLOG = 100;
    private static final int PEER_TIMEOUT_MS = 2_000;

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
            long startMs,
            int beatsToFailover,
            boolean keepsConnections,
            int clientPort,
            List<Integer> heartbeatPorts,
            List<Integer> replicationPorts,
            List<Integer> announcedPorts) {
        List<String> words() {
            return Stream.concat(
                            Stream.of(index, defect, directory, startMs, beatsToFailover, keepsConnections, clientPort),
                            Stream.of(heartbeatPorts, replicationPorts, announcedPorts)
                                    .flatMap(List::stream))
                    .map(String::valueOf)
                    .toList();
        }

        static Settings parse(String[] words) {
            List<Integer> ports = Stream.of(words).skip(7).map(Integer::valueOf).toList();
            return new Settings(
                    Integer.parseInt(words[0]),
                    Defect.valueOf(words[1]),
                    Path.of(words[2]),
                    Long.parseLong(words[3]),
                    Integer.parseInt(words[4]),
                    Boolean.parseBoolean(words[5]),
                    Integer.parseInt(words[6]),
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
    private final Set<AutoCloseable> sockets = ConcurrentHashMap.newKeySet();
    private final List<Thread> acceptors = new ArrayList<>();
    private volatile boolean isClosed;

    /** Returns when the node listens. */
    Server(Settings settings) throws IOException, InterruptedException {
        this.settings = settings;
        boolean isRestart = !settings.directory().resolve("started").toFile().createNewFile();
        Thread.sleep(isRestart ? settings.startMs() : 0);
        replica = new Replica(settings.index(), settings.defect(), settings.directory());
        listen(settings.heartbeatPorts().get(settings.index()));
        if (!(isRestart && settings.defect() == Defect.RESTART_HANGS)) {
            listen(settings.clientPort());
        }
        for (int step = 1; step < Replica.COUNT; step++) {
            int peer = (settings.index() + step) % Replica.COUNT;
            keepCalling(peer, settings.heartbeatPorts().get(peer), this::sendHeartbeats);
            keepCalling(peer, settings.replicationPorts().get(peer), this::replicate);
        }
    }

    public static void main(String[] words) throws IOException, InterruptedException {
        new Server(Settings.parse(words)).acceptors.getFirst().join();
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
        ServerSocket listener = new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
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
            caller.send(
                    request.kind() == Kind.WHERE_IS_THE_PRIMARY
                            ? new Packet(Kind.OK, settings.announcedPorts().get(replica.primary()))
                            : replica.answer(request));
        }
    }

    private interface PeerTalk {
        void with(int peer, Wire wire) throws IOException, InterruptedException;
    }

    private void keepCalling(int peer, int port, PeerTalk talk) {
        spawn(() -> {
            while (!isClosed) {
                try {
                    use(Wire.connect(HOST, port, PEER_TIMEOUT_MS), wire -> talk.with(peer, wire));
                } catch (IOException silent) {
                    Thread.sleep(BEAT_MS);
                }
            }
        });
    }

    private void sendHeartbeats(int peer, Wire wire) throws IOException, InterruptedException {
        while (true) {
            wire.call(new Packet(Kind.HEARTBEAT, 0));
            replica.noteAnswerOf(peer, settings.beatsToFailover());
            Thread.sleep(BEAT_MS);
        }
    }

    private void replicate(int peer, Wire wire) throws IOException, InterruptedException {
        long round = replica.awaitRoundAfter(-1, 0);
        do {
            replica.confirm(round, wire.call(replica.state()));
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
