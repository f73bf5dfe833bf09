package dev.binnacle.backend.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the buckets of a bbolt file. Any inconsistency causes an {@link IOException} that describes it. */
public final class BoltReader implements BucketSource {
    private static final int PAGE_SIZE_BYTES_MIN = 1 << 10;
    private static final int PAGE_SIZE_BYTES_MAX = 1 << 16;
    /**
     * Limit on the tree's height, which detects cycles. Branches have at least two elements, so real trees are lower.
     */
    private static final int HEIGHT_MAX = 64;

    /** Limit on a page with its overflow pages, far above the largest value that etcd accepts. */
    private static final long PAGE_BYTES_MAX = 1 << 30;

    /** Pages that were written together are adjacent, so that fewer and larger reads suffice. */
    private static final int SEQUENTIAL_READ_BYTES = 1 << 18;

    private final FileChannel file;
    private final long sizeBytes;
    private final Meta meta;
    /** The part of the file that was read last. It is replaced, not changed, because pages in use refer to it. */
    private ByteBuffer part = BoltFormat.allocate(0);

    private long partOffset;

    private record Meta(int pageSizeBytes, long root, long pageCount, long transaction) {}

    /** Receives each element of a leaf page. */
    @FunctionalInterface
    interface ElementVisitor {
        void visit(boolean isBucket, byte[] key, byte[] value) throws IOException;

        /** Whether the elements before this key are of no interest. */
        default boolean skipsTo(byte[] key) {
            return false;
        }

        default boolean isDone() {
            return false;
        }
    }

    /** @param sizeBytes size of the database, which may be followed by other data in the file */
    public BoltReader(Path path, long sizeBytes) throws IOException {
        this.sizeBytes = sizeBytes;
        file = FileChannel.open(path, StandardOpenOption.READ);
        try {
            meta = meta();
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private Meta meta() throws IOException {
        Meta newest = null;
        // The offset of the second meta page is the page size, which is unknown if the first one is damaged.
        for (int offset = 0; offset <= PAGE_SIZE_BYTES_MAX; offset = offset == 0 ? PAGE_SIZE_BYTES_MIN : 2 * offset) {
            Meta found = meta(offset);
            if (found != null && (newest == null || found.transaction > newest.transaction)) {
                newest = found;
            }
        }
        if (newest == null) {
            throw new IOException("it is not a bbolt database, or both meta pages are damaged");
        }
        if (newest.pageCount * newest.pageSizeBytes > sizeBytes) {
            throw new IOException("it is truncated: " + newest.pageCount + " pages of " + newest.pageSizeBytes
                    + " bytes do not fit into " + sizeBytes + " bytes");
        }
        return newest;
    }

    private @Nullable Meta meta(long offset) throws IOException {
        int pageSizeOffset = BoltFormat.PAGE_HEADER_BYTES + 2 * Integer.BYTES;
        if (offset + BoltFormat.PAGE_HEADER_BYTES + BoltFormat.META_BYTES > sizeBytes) {
            return null;
        }
        ByteBuffer page = read(offset, BoltFormat.PAGE_HEADER_BYTES + BoltFormat.META_BYTES);
        int at = BoltFormat.PAGE_HEADER_BYTES;
        int pageSizeBytes = page.getInt(pageSizeOffset);
        boolean isMeta = page.getInt(at) == BoltFormat.MAGIC
                && page.getInt(at + Integer.BYTES) == BoltFormat.VERSION
                && page.getLong(at + BoltFormat.META_BYTES - Long.BYTES) == BoltFormat.checksum(page, at)
                && pageSizeBytes >= PAGE_SIZE_BYTES_MIN
                && (offset == 0 || offset == pageSizeBytes);
        return isMeta
                ? new Meta(pageSizeBytes, page.getLong(at + 16), page.getLong(at + 40), page.getLong(at + 48))
                : null;
    }

    private ByteBuffer read(long offset, int length) throws IOException {
        if (offset < 0 || length < 0 || offset + length > sizeBytes) {
            throw new IOException("it is damaged: an offset is beyond its end");
        }
        if (offset < partOffset || offset + length > partOffset + part.limit()) {
            boolean isSequential = offset >= partOffset && offset <= partOffset + part.limit();
            long wanted = isSequential ? Math.max(length, SEQUENTIAL_READ_BYTES) : length;
            part = readFile(offset, (int) Math.min(wanted, sizeBytes - offset));
            partOffset = offset;
        }
        return part.slice((int) (offset - partOffset), length).order(part.order());
    }

    private ByteBuffer readFile(long offset, int length) throws IOException {
        ByteBuffer bytes = BoltFormat.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, offset + bytes.position()) < 0) {
                throw new IOException("it is truncated");
            }
        }
        return bytes.flip();
    }

    /** The id of the last transaction in the file, which increases with every change. */
    public long transaction() {
        return meta.transaction;
    }

    @Override
    public void forEach(String bucket, Visitor visitor) throws IOException {
        walk(bucket, (isNested, key, value) -> visitor.visit(key, value));
    }

    /** The entries after {@code afterKey}, up to the one with which they reach {@code sizeBytesMax}. */
    List<Map.Entry<byte[], byte[]>> readAfter(String bucket, byte[] afterKey, int sizeBytesMax) throws IOException {
        List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
        walk(bucket, new ElementVisitor() {
            private long readBytes;

            @Override
            public void visit(boolean isBucket, byte[] key, byte[] value) {
                if (!skipsTo(key)) {
                    entries.add(Map.entry(key, value));
                    readBytes += (long) key.length + value.length;
                }
            }

            @Override
            public boolean skipsTo(byte[] key) {
                return Arrays.compareUnsigned(key, afterKey) <= 0;
            }

            @Override
            public boolean isDone() {
                return readBytes >= sizeBytesMax;
            }
        });
        return entries;
    }

    private void walk(String bucket, ElementVisitor visitor) throws IOException {
        walk(page(meta.root), HEIGHT_MAX, (isBucket, name, header) -> {
            if (isBucket && new String(name, UTF_8).equals(bucket)) {
                walk(rootOf(header), HEIGHT_MAX, visitor);
            }
        });
    }

    private ByteBuffer rootOf(byte[] bucket) throws IOException {
        ByteBuffer header = BoltFormat.allocate(bucket.length).put(bucket).flip();
        if (bucket.length < BoltFormat.BUCKET_HEADER_BYTES) {
            throw damaged("a bucket");
        }
        long root = header.getLong();
        return root == 0
                ? header.position(BoltFormat.BUCKET_HEADER_BYTES).slice().order(header.order())
                : page(root);
    }

    private ByteBuffer page(long id) throws IOException {
        if (id < 0 || id >= meta.pageCount) {
            throw damaged("a branch refers to page " + id + " of " + meta.pageCount);
        }
        long offset = id * meta.pageSizeBytes;
        ByteBuffer first = read(offset, meta.pageSizeBytes);
        int overflow = first.getInt(BoltFormat.PAGE_HEADER_BYTES - Integer.BYTES);
        long pageBytes = (overflow + 1L) * meta.pageSizeBytes;
        if (first.getLong(0) != id || overflow < 0 || id + overflow >= meta.pageCount || pageBytes > PAGE_BYTES_MAX) {
            throw damaged("page " + id);
        }
        return overflow == 0 ? first : read(offset, (int) pageBytes);
    }

    private void walk(ByteBuffer page, int heightMax, ElementVisitor visitor) throws IOException {
        int kind = page.getShort(Long.BYTES);
        int count = page.getShort(Long.BYTES + Short.BYTES) & 0xffff;
        if (heightMax == 0 || (kind != BoltFormat.LEAF && kind != BoltFormat.BRANCH)) {
            throw damaged("a page is neither a leaf nor a branch");
        }
        if (BoltFormat.PAGE_HEADER_BYTES + count * BoltFormat.ELEMENT_BYTES > page.limit()) {
            throw damaged("a page has more elements than fit into it");
        }
        for (int index = 0; index < count && !visitor.isDone(); index++) {
            int at = BoltFormat.PAGE_HEADER_BYTES + index * BoltFormat.ELEMENT_BYTES;
            if (kind == BoltFormat.BRANCH) {
                if (index + 1 == count || !visitor.skipsTo(branchKey(page, at + BoltFormat.ELEMENT_BYTES))) {
                    walk(page(page.getLong(at + 2 * Integer.BYTES)), heightMax - 1, visitor);
                }
            } else {
                int keyOffset = at + page.getInt(at + Integer.BYTES);
                int keySizeBytes = page.getInt(at + 2 * Integer.BYTES);
                byte[] key = slice(page, keyOffset, keySizeBytes);
                byte[] value = slice(page, keyOffset + keySizeBytes, page.getInt(at + 3 * Integer.BYTES));
                visitor.visit((page.getInt(at) & 1) != 0, key, value);
            }
        }
    }

    private static byte[] branchKey(ByteBuffer page, int at) throws IOException {
        return slice(page, at + page.getInt(at), page.getInt(at + Integer.BYTES));
    }

    private static byte[] slice(ByteBuffer page, int offset, int length) throws IOException {
        if (offset < 0 || length < 0 || length > page.limit() - offset) {
            throw damaged("an entry exceeds its page");
        }
        byte[] bytes = new byte[length];
        page.get(offset, bytes);
        return bytes;
    }

    private static IOException damaged(String what) {
        return new IOException("it is damaged: " + what);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
