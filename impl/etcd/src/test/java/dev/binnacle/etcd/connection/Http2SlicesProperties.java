package dev.binnacle.etcd.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class Http2SlicesProperties {
    @Provide
    Arbitrary<List<Integer>> sizes() {
        return Arbitraries.of(0, 1, 2, 7, 200, 300, 700, 70_000).list().ofMaxSize(60);
    }

    @Property(tries = 100)
    void a_slice_ends_with_its_buffer_or_after_the_sixteenth_frame_whose_length_it_completes(
            @ForAll("sizes") List<Integer> contentSizes, @ForAll("sizes") List<Integer> bufferSizes) {
        ByteBuf input = Unpooled.buffer().writeZero(Http2Slices.PREFACE_BYTES);
        NavigableSet<Integer> endsOfLengths = new TreeSet<>();
        NavigableSet<Integer> endsOfFrames = new TreeSet<>();
        for (int contentBytes : contentSizes) {
            endsOfLengths.add(input.writeMedium(contentBytes).writerIndex());
            endsOfFrames.add(
                    input.writeInt(-1).writeShort(-1).writeZero(contentBytes).writerIndex());
        }
        Http2Slices slices = new Http2Slices();

        for (int buffer = 0; input.isReadable(); buffer++) {
            int wantedBytes = buffer < bufferSizes.size() ? bufferSizes.get(buffer) : Integer.MAX_VALUE;
            int bufferEnd = input.readerIndex() + Math.min(wantedBytes, input.readableBytes());
            while (input.readerIndex() < bufferEnd) {
                int expectedEnd = endsOfLengths.tailSet(input.readerIndex(), false).stream()
                        .skip(Http2Slices.FRAME_COUNT_MAX - 1)
                        .findFirst()
                        .map(endsOfFrames::higher)
                        .filter(end -> end < bufferEnd)
                        .orElse(bufferEnd);

                input.skipBytes(slices.nextSizeBytes(input.duplicate().writerIndex(bufferEnd)));

                assertThat(input.readerIndex()).isEqualTo(expectedEnd);
            }
        }
    }
}
