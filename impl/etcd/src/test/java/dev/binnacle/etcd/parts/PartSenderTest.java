package dev.binnacle.etcd.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.connection.EventLoopTurns;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.rpc.PartChannel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How much a slow client holds, and when its response ends. */
class PartSenderTest {
    private static final int PART_BYTES = 200_000;

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private long nowMs;
    private long writeNs;
    private long spentNs;
    private final Executor turn = new EventLoopTurns(loop.eventLoop(), () -> spentNs).newOutputTurn(() -> false);
    private Executor readers = loop.eventLoop();
    private ClientMemory memory = memoryOfParts(4);

    private ClientMemory memoryOfParts(int count) {
        return new ClientMemory(
                Share.PARTS,
                () -> (long) count * PART_BYTES,
                0,
                () -> 0,
                loop.eventLoop(),
                () -> TimeUnit.MILLISECONDS.toNanos(nowMs));
    }

    private final class Client implements PartWriter {
        private final Queue<Consumer<Boolean>> unread = new ArrayDeque<>();
        private String outcome = "open";

        /** The first byte of each part, and then "last" if the part ends the message. */
        private final List<String> received = new ArrayList<>();

        Client(int itemCount, int itemBytes) {
            this(IntStream.range(0, itemCount)
                    .mapToObj(number -> item(number, itemBytes))
                    .toList());
        }

        Client(List<Section> sections) {
            loop.freezeTime();
            PartChannel channel = new PartChannel(
                    this,
                    loop.eventLoop(),
                    turn,
                    "a test",
                    memory.newReservation(new ClientConnection(), loop.eventLoop(), () -> {}));
            new PartSender(
                            new PartSender.Resources(connection -> readers, memory, loop.eventLoop(), PART_BYTES),
                            new MessageParts(sections, PART_BYTES, part -> part),
                            channel,
                            isComplete -> outcome = isComplete ? "complete" : "ended")
                    .start();
            loop.runPendingTasks();
        }

        @Override
        public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
            received.add(part.getByte(0) + (isLast ? " last" : ""));
            part.release();
            spentNs += writeNs;
            unread.add(onWritten);
        }

        @Override
        public void reset() {
            while (!unread.isEmpty()) {
                unread.remove().accept(false);
            }
        }

        void read() {
            unread.remove().accept(true);
            loop.runPendingTasks();
        }
    }

    private static Section item(int number, int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        bytes[0] = (byte) number;
        return new Section.Literal(bytes);
    }

    private void advanceMs(long durationMs) {
        nowMs += durationMs;
        loop.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        loop.runPendingTasks();
        loop.runPendingTasks();
    }

    @Test
    void a_client_that_does_not_read_holds_two_parts_or_one_large_value_if_memory_is_scarce() {
        assertThat(new Client(10, PART_BYTES / 2).unread).hasSize(2);
        assertThat(new Client(10, PART_BYTES + 1).unread).hasSize(1);
    }

    @Test
    void the_event_loop_reads_its_sockets_between_parts_that_take_a_whole_turn() {
        writeNs = EventLoopTurns.TURN_NS;
        memory = memoryOfParts(100);
        Client client = new Client(3, PART_BYTES);
        var _ = loop.eventLoop().schedule(() -> client.received.add("input"), 0, TimeUnit.NANOSECONDS);

        loop.runPendingTasks();

        assertThat(client.received).containsExactly("0", "1", "input", "2 last");
    }

    @Test
    void a_slow_client_gets_its_whole_response_however_long_that_takes() {
        Client client = new Client(5, PART_BYTES);

        for (int part = 0; part < 5; part++) {
            advanceMs(PartSender.STALL_MS_MAX - 1);
            client.read();
        }

        assertThat(client.outcome).isEqualTo("complete");
    }

    @Test
    void a_response_ends_if_no_part_of_it_leaves_for_five_minutes() {
        Client client = new Client(5, PART_BYTES);

        advanceMs(PartSender.STALL_MS_MAX);

        assertThat(client.outcome).isEqualTo("ended");
    }

    @Test
    void a_response_waits_for_memory_until_the_clients_that_do_not_read_are_ended() {
        List<Client> stalled = List.of(new Client(5, PART_BYTES), new Client(5, PART_BYTES), new Client(5, PART_BYTES));
        Client waiting = new Client(1, PART_BYTES);

        advanceMs(9_000);
        assertThat(waiting.unread).isEmpty();
        advanceMs(1_000);
        advanceMs(10);
        waiting.read();

        assertThat(stalled).allMatch(client -> client.outcome.equals("ended"));
        assertThat(waiting.outcome).isEqualTo("complete");
    }

    @Test
    void a_client_that_does_not_read_holds_eight_parts_or_one_large_value_if_memory_is_plentiful() {
        memory = memoryOfParts(1_000);

        assertThat(new Client(20, PART_BYTES).unread).hasSize(8);
        assertThat(new Client(3, 4 * PART_BYTES + 1).unread).hasSize(1);
    }

    @Test
    void parts_that_are_read_at_once_are_written_in_their_order() {
        Deque<Runnable> reads = new ArrayDeque<>();
        readers = reads::add;
        memory = memoryOfParts(1_000);
        Client client = new Client(3, PART_BYTES);

        reads.removeLast().run();
        reads.removeLast().run();
        loop.runPendingTasks();
        assertThat(client.received).isEmpty();
        reads.removeLast().run();
        loop.runPendingTasks();

        assertThat(client.received).containsExactly("0", "1", "2 last");
    }

    @Test
    void a_failed_read_ends_the_response_when_the_other_reads_are_over_and_frees_its_memory() {
        Deque<Runnable> reads = new ArrayDeque<>();
        readers = reads::add;
        memory = memoryOfParts(8);
        Client client = new Client(List.of(new UnreadableItem(), item(1, PART_BYTES), item(2, PART_BYTES)));

        reads.removeLast().run();
        reads.removeFirst().run();
        loop.runPendingTasks();
        assertThat(client.outcome).isEqualTo("open");
        assertThat(memory.isScarce()).isTrue();
        reads.remove().run();
        loop.runPendingTasks();

        assertThat(client.outcome).isEqualTo("ended");
        assertThat(client.received).isEmpty();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_client_that_reads_slowly_is_not_ended_for_the_parts_that_were_read_ahead() {
        memory = memoryOfParts(64);
        Client slow = new Client(8, PART_BYTES);
        advanceMs(9_000);
        slow.read();
        for (int count = 0; count < 32; count++) {
            var _ = new Client(5, PART_BYTES); // the last ones wait for memory
        }

        for (int part = 1; part < 8; part++) {
            advanceMs(9_000);
            slow.read();
        }

        assertThat(slow.outcome).isEqualTo("complete");
    }

    private record UnreadableItem() implements Section {
        @Override
        public int count() {
            return 1;
        }

        @Override
        public long sizeBytesMax(int index) {
            return PART_BYTES;
        }

        @Override
        public void write(int from, int to, ByteBuf target) throws IOException {
            throw new IOException("the disk has failed");
        }
    }
}
