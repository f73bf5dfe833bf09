package dev.binnacle.backend.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a bbolt file as a stream: bucket by bucket, and each tree from its leaves to its root. Memory contains only
 * one page for each height of a tree.
 *
 * <p>A bbolt file begins with the position of its root, which is known only at its end. So the same contents must be
 * passed twice: first to a writer that only {@linkplain #BoltWriter() measures} them, then to one that writes them.
 */
public final class BoltWriter {
    private static final int PAGE_SIZE_BYTES = 4096;
    private static final int METAS = 2;
    /** As in bbolt, a branch page has at least two elements. */
    private static final int ELEMENTS_MIN = 2;

    private static final int ELEMENTS_MAX = PAGE_SIZE_BYTES / BoltFormat.ELEMENT_BYTES;
    private static final byte[] ZEROS = new byte[PAGE_SIZE_BYTES];

    private final @Nullable OutputStream out;
    private final Layout expected;
    private final Map<String, byte[]> buckets = new TreeMap<>();

    /** The part of a page before its keys and values. */
    private final ByteBuffer elements = ByteBuffer.allocate(PAGE_SIZE_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private long pageCount = METAS;
    private Level leaves = new Level(BoltFormat.LEAF);

    /** The positions in a file that its first pages state. */
    public record Layout(long root, long pageCount) {
        static final Layout UNKNOWN = new Layout(0, 0);

        public long sizeBytes() {
            return pageCount * PAGE_SIZE_BYTES;
        }
    }

    /** Puts a key and then its value into an array, and returns the offset after them. */
    @FunctionalInterface
    public interface Contents {
        int put(byte[] target, int offset);
    }

    /** Creates a writer that writes nothing: its {@link #finish} returns the layout. */
    public BoltWriter() {
        out = null;
        expected = Layout.UNKNOWN;
    }

    /** @param layout of the same contents */
    public BoltWriter(OutputStream out, Layout layout) throws IOException {
        this.out = out;
        this.expected = layout;
        writeMetas(out);
    }

    private void writeMetas(OutputStream target) throws IOException {
        byte[] bytes = new byte[METAS * PAGE_SIZE_BYTES];
        ByteBuffer metas = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (int transaction = 0; transaction < METAS; transaction++) {
            int page = transaction * PAGE_SIZE_BYTES;
            metas.position(page).putLong(transaction).putShort(BoltFormat.META);
            int meta = page + BoltFormat.PAGE_HEADER_BYTES;
            metas.position(meta)
                    .putInt(BoltFormat.MAGIC)
                    .putInt(BoltFormat.VERSION)
                    .putInt(PAGE_SIZE_BYTES)
                    .putInt(0)
                    .putLong(expected.root)
                    .putLong(0)
                    .putLong(BoltFormat.NO_FREELIST)
                    .putLong(expected.pageCount)
                    .putLong(transaction);
            metas.putLong(BoltFormat.checksum(metas, meta));
        }
        target.write(bytes);
    }

    /** Adds an entry to the current bucket. Keys must not be empty and must ascend in unsigned byte order. */
    public void put(byte[] key, byte[] value) throws IOException {
        put(key.length, value.length, contentsOf(key, value));
    }

    /** As above. A writer that only measures does not ask for the contents. */
    public void put(int keySizeBytes, int valueSizeBytes, Contents contents) throws IOException {
        leaves.add(keySizeBytes, valueSizeBytes, 0, contents);
    }

    private static Contents contentsOf(byte[] key, byte[] value) {
        return (target, offset) ->
                ByteBuffer.wrap(target).position(offset).put(key).put(value).position();
    }

    /** Ends the current bucket and names it. Later entries belong to the next bucket. */
    public void endBucket(String name) throws IOException {
        boolean isEmpty = leaves.isEmpty(); // the bucket header of an empty bucket contains its leaf page
        byte[] header = new byte[BoltFormat.BUCKET_HEADER_BYTES + (isEmpty ? BoltFormat.PAGE_HEADER_BYTES : 0)];
        ByteBuffer view = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        if (isEmpty) {
            view.putShort(BoltFormat.BUCKET_HEADER_BYTES + Long.BYTES, BoltFormat.LEAF);
        } else {
            view.putLong(endTree());
        }
        buckets.put(name, header);
    }

    /** Writes the list of buckets. Without it, the file is not valid. */
    public Layout finish() throws IOException {
        for (Map.Entry<String, byte[]> bucket : buckets.entrySet()) {
            byte[] header = bucket.getValue();
            byte[] name = bucket.getKey().getBytes(UTF_8);
            leaves.add(name.length, header.length, 1, contentsOf(name, header));
        }
        Layout layout = new Layout(endTree(), pageCount);
        if (out != null && !layout.equals(expected)) {
            throw new IllegalStateException("the contents differ from the measured ones: " + layout + ", " + expected);
        }
        return layout;
    }

    /** Returns the id of the root page. */
    private long endTree() throws IOException {
        Level level = leaves;
        leaves = new Level(BoltFormat.LEAF);
        while (level.above != null) {
            level.endPageBelow(level.above);
            level = level.above;
        }
        return level.endPage();
    }

    /** The current page at one height of a tree. Finished pages are elements of the level above. */
    private final class Level {
        private final short kind;
        private final int[] keySizes = new int[ELEMENTS_MAX];
        private final int[] valueSizes = new int[ELEMENTS_MAX];

        /** In a leaf, 1 if the value is a bucket and 0 otherwise; in a branch, the id of the child page. */
        private final long[] numbers = new long[ELEMENTS_MAX];

        private int count;
        private int contentBytes;
        private @Nullable Level above;

        /** The keys and values of the page. Where they begin in it is known only at its end. */
        private byte[] contents = new byte[PAGE_SIZE_BYTES];

        Level(short kind) {
            this.kind = kind;
        }

        boolean isEmpty() {
            return count == 0;
        }

        private long sizeBytes() {
            return BoltFormat.PAGE_HEADER_BYTES + (long) count * BoltFormat.ELEMENT_BYTES + contentBytes;
        }

        void add(int keySizeBytes, int valueSizeBytes, long number, Contents added) throws IOException {
            int addedBytes = Math.addExact(keySizeBytes, valueSizeBytes);
            if (count >= ELEMENTS_MIN && sizeBytes() + BoltFormat.ELEMENT_BYTES + addedBytes > PAGE_SIZE_BYTES) {
                above = above == null ? new Level(BoltFormat.BRANCH) : above;
                endPageBelow(above);
            }
            int end = Math.addExact(contentBytes, addedBytes);
            if (out != null) {
                contents = end > contents.length ? Arrays.copyOf(contents, end + end / 8) : contents;
                Invariant.check(added.put(contents, contentBytes) == end, "a value has the size that was announced");
            }
            keySizes[count] = keySizeBytes;
            valueSizes[count] = valueSizeBytes;
            numbers[count++] = number;
            contentBytes = end;
        }

        /** Writes the page, and adds its first key to the level above. */
        void endPageBelow(Level branch) throws IOException {
            int keySizeBytes = keySizes[0];
            branch.add(keySizeBytes, 0, endPage(), (target, offset) -> {
                System.arraycopy(contents, 0, target, offset, keySizeBytes);
                return offset + keySizeBytes;
            });
        }

        /** Writes the page and returns its id. */
        long endPage() throws IOException {
            int pageSizes = Math.toIntExact(Math.ceilDiv(sizeBytes(), PAGE_SIZE_BYTES));
            if (out != null) {
                encodeElements(pageSizes);
                out.write(elements.array(), 0, elements.position());
                out.write(contents, 0, contentBytes);
                out.write(ZEROS, 0, (int) ((long) pageSizes * PAGE_SIZE_BYTES - sizeBytes()));
            }
            long id = pageCount;
            pageCount += pageSizes;
            count = 0;
            contentBytes = 0;
            return id;
        }

        private void encodeElements(int pageSizes) {
            ByteBuffer page = elements.clear();
            page.putLong(pageCount).putShort(kind).putShort((short) count).putInt(pageSizes - 1);
            int dataOffset = BoltFormat.PAGE_HEADER_BYTES + count * BoltFormat.ELEMENT_BYTES;
            for (int i = 0; i < count; i++) {
                int offset = dataOffset - page.position();
                if (kind == BoltFormat.LEAF) {
                    page.putInt((int) numbers[i])
                            .putInt(offset)
                            .putInt(keySizes[i])
                            .putInt(valueSizes[i]);
                } else {
                    page.putInt(offset).putInt(keySizes[i]).putLong(numbers[i]);
                }
                dataOffset += keySizes[i] + valueSizes[i];
            }
        }
    }
}
