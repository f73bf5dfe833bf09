package dev.binnacle.backend.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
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

    private static final byte[] ZEROS = new byte[PAGE_SIZE_BYTES];

    private final @Nullable OutputStream out;
    private final Layout expected;
    private final Map<String, byte[]> buckets = new TreeMap<>();
    private long pageCount = METAS;
    private Level leaves = new Level(BoltFormat.LEAF);

    /** The positions in a file that its first pages state. */
    public record Layout(long root, long pageCount) {
        static final Layout UNKNOWN = new Layout(0, 0);

        public long sizeBytes() {
            return pageCount * PAGE_SIZE_BYTES;
        }
    }

    /** @param number in a leaf, 1 if the value is a bucket and 0 otherwise; in a branch, the id of the child page */
    private record Element(byte[] key, int valueSizeBytes, long number) {}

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
        put(key, value.length, target -> target.put(value));
    }

    /** @param valueWriter puts exactly the value into the buffer; a writer that only measures does not call it */
    public void put(byte[] key, int valueSizeBytes, Consumer<ByteBuffer> valueWriter) throws IOException {
        leaves.add(new Element(key, valueSizeBytes, 0), valueWriter);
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
            leaves.add(new Element(bucket.getKey().getBytes(UTF_8), header.length, 1), target -> target.put(header));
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
        while (true) {
            Element last = level.endPage();
            if (level.above == null) {
                return last.number;
            }
            level.above.add(last, noValue -> {});
            level = level.above;
        }
    }

    /** The current page at one height of a tree. Finished pages are elements of the level above. */
    private final class Level {
        private final short kind;
        private final List<Element> elements = new ArrayList<>();
        private long sizeBytes = BoltFormat.PAGE_HEADER_BYTES;
        private @Nullable Level above;

        /** The keys and values of the page. Where they begin in it is known only at its end. */
        private ByteBuffer contents = ByteBuffer.allocate(PAGE_SIZE_BYTES);

        Level(short kind) {
            this.kind = kind;
        }

        boolean isEmpty() {
            return elements.isEmpty();
        }

        void add(Element element, Consumer<ByteBuffer> valueWriter) throws IOException {
            int contentBytes = element.key.length + element.valueSizeBytes;
            long addedBytes = (long) BoltFormat.ELEMENT_BYTES + contentBytes;
            if (elements.size() >= ELEMENTS_MIN && sizeBytes + addedBytes > PAGE_SIZE_BYTES) {
                above = above == null ? new Level(BoltFormat.BRANCH) : above;
                above.add(endPage(), noValue -> {});
            }
            elements.add(element);
            sizeBytes += addedBytes;
            if (out != null) {
                int end = Math.addExact(contents.position(), contentBytes);
                if (end > contents.capacity()) {
                    contents = ByteBuffer.allocate(end + end / 8).put(contents.flip());
                }
                valueWriter.accept(contents.put(element.key));
                Invariant.check(contents.position() == end, "a value has the size that was announced");
            }
        }

        /** Writes the page and returns its element for the level above. */
        private Element endPage() throws IOException {
            int pageSizes = Math.toIntExact((sizeBytes + PAGE_SIZE_BYTES - 1) / PAGE_SIZE_BYTES);
            if (out != null) {
                out.write(encodeElements(pageSizes));
                out.write(contents.array(), 0, contents.position());
                out.write(ZEROS, 0, (int) ((long) pageSizes * PAGE_SIZE_BYTES - sizeBytes));
                contents.clear();
            }
            Element page = new Element(elements.get(0).key, 0, pageCount);
            pageCount += pageSizes;
            elements.clear();
            sizeBytes = BoltFormat.PAGE_HEADER_BYTES;
            return page;
        }

        /** The part of the page before its keys and values. */
        private byte[] encodeElements(int pageSizes) {
            byte[] bytes = new byte[BoltFormat.PAGE_HEADER_BYTES + elements.size() * BoltFormat.ELEMENT_BYTES];
            ByteBuffer page = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            page.putLong(pageCount)
                    .putShort(kind)
                    .putShort((short) elements.size())
                    .putInt(pageSizes - 1);
            int dataOffset = bytes.length;
            for (Element element : elements) {
                int offset = dataOffset - page.position();
                if (kind == BoltFormat.LEAF) {
                    page.putInt((int) element.number).putInt(offset);
                    page.putInt(element.key.length).putInt(element.valueSizeBytes);
                } else {
                    page.putInt(offset).putInt(element.key.length).putLong(element.number);
                }
                dataOffset += element.key.length + element.valueSizeBytes;
            }
            return bytes;
        }
    }
}
