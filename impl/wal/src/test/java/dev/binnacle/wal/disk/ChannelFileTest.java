package dev.binnacle.wal.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A system call may write less than it was given, for example just before the disk is full. */
class ChannelFileTest {
    private final List<String> calls = new ArrayList<>();

    @Test
    void a_short_write_goes_on_where_it_has_ended_and_a_force_reaches_the_channel() throws IOException {
        try (WalStorage.StorageFile file = new FileSystemStorage.ChannelFile(new ShortWritingChannel())) {
            file.write(ByteBuffer.wrap("abcde".getBytes(UTF_8)), 10);
            file.force();
        }

        assertThat(calls).containsExactly("ab at 10", "cd at 12", "e at 14", "force", "close");
    }

    private final class ShortWritingChannel extends FileChannel {
        @Override
        public int write(ByteBuffer source, long position) {
            byte[] bytes = new byte[Math.min(2, source.remaining())];
            source.get(bytes);
            calls.add(new String(bytes, UTF_8) + " at " + position);
            return bytes.length;
        }

        @Override
        public int write(ByteBuffer source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void force(boolean hasMetadata) {
            calls.add("force");
        }

        @Override
        protected void implCloseChannel() {
            calls.add("close");
        }

        @Override
        public int read(ByteBuffer target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long read(ByteBuffer[] targets, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int read(ByteBuffer target, long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long position() {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileChannel position(long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long size() {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileChannel truncate(long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long transferFrom(ReadableByteChannel source, long position, long count) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MappedByteBuffer map(MapMode mode, long position, long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock lock(long position, long size, boolean isShared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean isShared) {
            throw new UnsupportedOperationException();
        }
    }
}
