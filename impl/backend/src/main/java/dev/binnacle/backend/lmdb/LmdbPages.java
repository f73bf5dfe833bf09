package dev.binnacle.backend.lmdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.file.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reads the named trees of an LMDB file that no process has open. LMDB itself maps a file into memory and trusts it, so
 * that a damaged or truncated file crashes the process. Here, any inconsistency causes a {@link DamagedFileException}
 * that describes it.
 *
 * <p>Little-endian. Pages 0 and 1 are the meta pages; the one of the later transaction is used.
 *
 * <pre>
 * page    id:8 | unused:2 | flags:2 | lower:2 | upper:2 | offsets of the nodes:2 each
 * meta    magic:4 | version:4 | address:8 | mapSize:8 | free pages:48 | named trees:48 | lastPage:8 | transaction:8
 * tree    pageSize:4 (of the free pages) | flags:2 | depth:2 | branches:8 | leaves:8 | overflows:8 | entries:8 | root:8
 * leaf    valueSize:4 | flags:2 | keySize:2 | key | value, or the number of its first overflow page
 * branch  child:6 | keySize:2 | key
 * </pre>
 */
final class LmdbPages implements AutoCloseable {
    private static final int MAGIC = 0xBEEFC0DE;
    private static final int VERSION = 1;
    private static final int PAGE_HEADER_BYTES = 16;
    private static final int FLAGS_OFFSET = 10;
    private static final int LOWER_OFFSET = 12;
    private static final int META_BYTES = 136;
    private static final int TREE_BYTES = 48;
    private static final int NODE_HEADER_BYTES = 8;

    private static final int BRANCH = 0x01;
    private static final int LEAF = 0x02;
    private static final int OVERFLOW = 0x04;
    private static final int PAGE_KINDS = 0x6F;
    private static final int IS_IN_OVERFLOW = 0x01;
    private static final int IS_TREE = 0x02;

    private static final long NO_PAGE = -1;
    private static final int PAGE_SIZE_BYTES_MIN = 512;
    private static final int PAGE_SIZE_BYTES_MAX = 1 << 16;
    private static final int DEPTH_MAX = 32;
    private static final int VALUE_BYTES_MAX = 1 << 30;

    private final FileChannel file;
    private final Meta meta;

    private record Meta(int pageSizeBytes, Tree trees, long lastPage, long transaction) {}

    private record Tree(long entryCount, long root) {
        static Tree at(ByteBuffer bytes, int offset) {
            return new Tree(bytes.getLong(offset + 32), bytes.getLong(offset + 40));
        }
    }

    /** Receives the entries of a tree in key order. */
    @FunctionalInterface
    interface Visitor {
        void visit(byte[] key, byte[] value) throws IOException;
    }

    @FunctionalInterface
    private interface NodeVisitor {
        void visit(int flags, byte[] key, byte[] value) throws IOException;
    }

    LmdbPages(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.READ);
        try {
            meta = newestMeta();
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Whether {@code path} starts like an LMDB file. */
    static boolean isLmdbFile(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            ByteBuffer start =
                    ByteBuffer.allocate(PAGE_HEADER_BYTES + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            while (start.hasRemaining() && channel.read(start) >= 0) {
                // A read may return fewer bytes than requested.
            }
            return !start.hasRemaining() && start.getInt(PAGE_HEADER_BYTES) == MAGIC;
        }
    }

    /** The file may end before its last page, because LMDB never writes pages that it frees at once. */
    private Meta newestMeta() throws IOException {
        Meta first = meta(0);
        Meta second = meta(first.pageSizeBytes);
        return second.transaction > first.transaction ? second : first;
    }

    private Meta meta(long offset) throws IOException {
        ByteBuffer page = read(offset, PAGE_HEADER_BYTES + META_BYTES);
        ByteBuffer bytes = page.position(PAGE_HEADER_BYTES).slice().order(ByteOrder.LITTLE_ENDIAN);
        int pageSizeBytes = bytes.getInt(24);
        if (bytes.getInt(0) != MAGIC
                || bytes.getInt(4) != VERSION
                || Integer.bitCount(pageSizeBytes) != 1
                || pageSizeBytes < PAGE_SIZE_BYTES_MIN
                || pageSizeBytes > PAGE_SIZE_BYTES_MAX) {
            throw damaged("a meta page");
        }
        return new Meta(pageSizeBytes, Tree.at(bytes, 24 + TREE_BYTES), bytes.getLong(120), bytes.getLong(128));
    }

    private ByteBuffer read(long offset, int sizeBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, offset + bytes.position()) < 0) {
                throw new DamagedFileException(
                        "it is truncated: it has " + file.size() + " of at least " + (offset + sizeBytes) + " bytes");
            }
        }
        return bytes.flip();
    }

    /** The number of the last committed transaction. */
    long transaction() {
        return meta.transaction;
    }

    /** Visits the entries of the named tree; returns false if there is no such tree. */
    boolean forEach(String tree, Visitor visitor) throws IOException {
        boolean[] exists = {false};
        walk(meta.trees, (flags, name, value) -> {
            if ((flags & IS_TREE) != 0 && new String(name, UTF_8).equals(tree)) {
                if (value.length != TREE_BYTES) {
                    throw damaged("the tree " + tree);
                }
                Tree found = Tree.at(ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN), 0);
                walk(found, (entryFlags, key, entryValue) -> visitor.visit(key, entryValue));
                exists[0] = true;
            }
        });
        return exists[0];
    }

    private void walk(Tree tree, NodeVisitor visitor) throws IOException {
        long[] entryCount = {0};
        if (tree.root != NO_PAGE) {
            walk(tree.root, DEPTH_MAX, (flags, key, value) -> {
                entryCount[0]++;
                visitor.visit(flags, key, value);
            });
        }
        if (entryCount[0] != tree.entryCount) {
            throw damaged("a tree has " + entryCount[0] + " of " + tree.entryCount + " entries");
        }
    }

    private void walk(long id, int depthMax, NodeVisitor visitor) throws IOException {
        ByteBuffer page = page(id, 1);
        int kind = page.getShort(FLAGS_OFFSET) & PAGE_KINDS;
        int lower = page.getShort(LOWER_OFFSET) & 0xFFFF;
        if (depthMax == 0 || (kind != BRANCH && kind != LEAF) || lower < PAGE_HEADER_BYTES || lower > page.limit()) {
            throw damaged("page " + id);
        }
        for (int at = PAGE_HEADER_BYTES; at < lower; at += Short.BYTES) {
            int node = page.getShort(at) & 0xFFFF;
            if (node + NODE_HEADER_BYTES > page.limit()) {
                throw damaged("page " + id);
            }
            int flags = page.getShort(node + 4) & 0xFFFF;
            if (kind == BRANCH) {
                walk((page.getInt(node) & 0xFFFFFFFFL) | (long) flags << 32, depthMax - 1, visitor);
            } else {
                int keySizeBytes = page.getShort(node + 6) & 0xFFFF;
                byte[] key = slice(page, node + NODE_HEADER_BYTES, keySizeBytes);
                visitor.visit(flags, key, value(page, node, node + NODE_HEADER_BYTES + keySizeBytes, flags));
            }
        }
    }

    private byte[] value(ByteBuffer page, int node, int offset, int flags) throws IOException {
        int sizeBytes = page.getInt(node);
        if ((flags & IS_IN_OVERFLOW) == 0) {
            return slice(page, offset, sizeBytes);
        }
        long id = ByteBuffer.wrap(slice(page, offset, Long.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
        long pageCount = ((long) sizeBytes + PAGE_HEADER_BYTES + meta.pageSizeBytes - 1) / meta.pageSizeBytes;
        if (sizeBytes < 0 || sizeBytes > Math.min(VALUE_BYTES_MAX, file.size())) {
            throw damaged("a value of " + sizeBytes + " bytes");
        }
        ByteBuffer overflow = page(id, pageCount);
        if ((overflow.getShort(FLAGS_OFFSET) & PAGE_KINDS) != OVERFLOW) {
            throw damaged("page " + id);
        }
        return slice(overflow, PAGE_HEADER_BYTES, sizeBytes);
    }

    private ByteBuffer page(long id, long count) throws IOException {
        if (id < 2 || id > Integer.MAX_VALUE || id + count - 1 > meta.lastPage) {
            throw damaged("a reference to page " + id + " of " + (meta.lastPage + 1));
        }
        ByteBuffer page = read(id * meta.pageSizeBytes, Math.toIntExact(count * meta.pageSizeBytes));
        if (page.getLong(0) != id) {
            throw damaged("page " + id);
        }
        return page;
    }

    private static byte[] slice(ByteBuffer page, int offset, int sizeBytes) throws IOException {
        if (sizeBytes < 0 || sizeBytes > page.limit() - offset) {
            throw damaged("an entry exceeds its page");
        }
        byte[] bytes = new byte[sizeBytes];
        page.get(offset, bytes);
        return bytes;
    }

    private static IOException damaged(String what) {
        return DamagedFileException.of(what);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
