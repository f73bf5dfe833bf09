package dev.binnacle.harness.zoo;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.BitSet;

/**
 * A request or an answer.
 *
 * @param number a value, a port or a view, by the kind
 * @param facts as {@link Facts} numbers them
 */
record Packet(Kind kind, int number, BitSet facts) {
    enum Kind {
        ADD,
        ADD_AGAIN,
        READ,
        /** Any node serves this and the following requests. */
        SEND,
        TAKE,
        WHERE_IS_THE_PRIMARY,
        ARE_YOU_THE_PRIMARY,
        SYNC,
        HAVE_YOU_CAUGHT_UP,
        HEARTBEAT,
        /** It has no answer. */
        BEACON,
        OK,
        /** The request has had no effect. */
        REFUSED,
        NO_QUORUM
    }

    Packet(Kind kind, int number) {
        this(kind, number, new BitSet());
    }

    /** One end of a connection. */
    static final class Wire implements AutoCloseable {
        private final Socket socket;
        private final DataInputStream in;
        private final DataOutputStream out;

        Wire(Socket socket) throws IOException {
            this.socket = socket;
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        }

        static Wire connect(String host, int port, int timeoutMs) throws IOException {
            Socket socket = new Socket();
            socket.connect(new InetSocketAddress(InetAddress.getByName(host), port), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            return new Wire(socket);
        }

        void setTimeout(int timeoutMs) throws IOException {
            socket.setSoTimeout(timeoutMs);
        }

        Packet call(Packet request) throws IOException {
            send(request);
            return receive();
        }

        void send(Packet packet) throws IOException {
            byte[] facts = packet.facts().toByteArray();
            out.writeUTF(packet.kind().name());
            out.writeInt(packet.number());
            out.writeInt(facts.length);
            out.write(facts);
            out.flush();
        }

        Packet receive() throws IOException {
            Kind kind = Kind.valueOf(in.readUTF());
            int number = in.readInt();
            byte[] facts = new byte[in.readInt()];
            in.readFully(facts);
            return new Packet(kind, number, BitSet.valueOf(facts));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
