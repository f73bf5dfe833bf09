package dev.binnacle.etcd.parts;

import io.netty.buffer.ByteBuf;
import java.io.IOException;

/** A run of items of an encoded message. A part may end after each item. Thread-safe. */
interface Section {
    int count();

    /** The size of an item, or a little more. */
    long sizeBytesMax(int index);

    /** Appends the items from {@code from} on and before {@code to}. It may read the database. */
    void write(int from, int to, ByteBuf target) throws IOException;

    /** One item that is already encoded. */
    record Literal(byte[] bytes) implements Section {
        @Override
        public int count() {
            return 1;
        }

        @Override
        public long sizeBytesMax(int index) {
            return bytes.length;
        }

        @Override
        public void write(int from, int to, ByteBuf target) {
            target.writeBytes(bytes);
        }
    }
}
