package dev.binnacle.backend.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The file format of bbolt. Little-endian. Pages 0 and 1 are the meta pages; the valid one with the higher transaction
 * id is used.
 *
 * <pre>
 * page    id:8 | flags:2 | count:2 | overflow:4 | elements | keys and values
 * meta    magic:4 | version:4 | pageSize:4 | flags:4 | root:8 | sequence:8 | freelist:8 | pages:8 |
 *         transaction:8 | fnv1a:8
 * leaf    isBucket:4 | offset:4 | keySize:4 | valueSize:4
 * branch  offset:4 | keySize:4 | page:8
 * bucket  root:8 | sequence:8, followed by a whole leaf page if root is 0
 * </pre>
 *
 * An offset is relative to the start of its element. A page with {@code overflow} n occupies n additional pages.
 */
final class BoltFormat {
    static final int PAGE_HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BUCKET_HEADER_BYTES = 16;
    static final short BRANCH = 0x01;
    static final short LEAF = 0x02;
    static final short META = 0x04;

    static final int MAGIC = 0xED0CDAED;
    static final int VERSION = 2;
    static final int META_BYTES = 64;
    /** The file contains no list of free pages; bbolt computes it when it opens the file. */
    static final long NO_FREELIST = -1;

    private static final int META_CHECKED_BYTES = META_BYTES - Long.BYTES;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private BoltFormat() {}

    static ByteBuffer allocate(int sizeBytes) {
        return ByteBuffer.allocate(sizeBytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** FNV-1a hash of the meta data at {@code offset}, without its last field. */
    static long checksum(ByteBuffer page, int offset) {
        long hash = FNV_BASIS;
        for (int index = offset; index < offset + META_CHECKED_BYTES; index++) {
            hash = (hash ^ (page.get(index) & 0xff)) * FNV_PRIME;
        }
        return hash;
    }
}
