package dev.binnacle.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteOptions;

/** How RocksDB is set up. These are native objects, which must outlive the database. */
final class RocksOptions implements AutoCloseable {
    /** Small files keep the extra space that a merge needs small, and let the check of the files go in small steps. */
    static final long FILE_SIZE_BYTES = 16L << 20;

    private static final long BLOCK_SIZE_BYTES = 8 << 10;
    private static final long MEMTABLE_SIZE_BYTES_MIN = 1 << 20;
    private static final int KEYS_PER_RESTART = 4; // a read searches these one by one
    private static final int FILTER_BITS_PER_KEY = 10;
    private static final int CACHE_SHARD_BITS = 2;
    private static final long MERGE_STEP_US = 5_000;

    /** RocksDB's default, which it would otherwise take from the limiter of the merges. */
    private static final long DELAYED_WRITE_BYTES_PER_SECOND = 16L << 20;

    final DBOptions database;
    final WriteOptions write;
    final RateLimiter mergeLimiter;

    /** In the order of {@link RocksFiles.Family}. */
    final List<ColumnFamilyDescriptor> families;

    private final Deque<AbstractNativeReference> owned = new ArrayDeque<>();

    RocksOptions(BackendConfig config, boolean createsDatabase) {
        mergeLimiter = own(new RateLimiter(
                MergePacer.FULL_BYTES_PER_SECOND,
                MERGE_STEP_US,
                RateLimiter.DEFAULT_FAIRNESS,
                RateLimiterMode.READS_ONLY));
        database = own(new DBOptions())
                .setRateLimiter(mergeLimiter)
                .setDelayedWriteRate(DELAYED_WRITE_BYTES_PER_SECOND)
                .setCreateIfMissing(createsDatabase)
                .setCreateMissingColumnFamilies(createsDatabase)
                .setAtomicFlush(true)
                .setAvoidFlushDuringShutdown(true)
                .setAllowFAllocate(false)
                .setBytesPerSync(1 << 20) // so that a sync of Raft's log does not wait for a whole file
                .setMaxFileOpeningThreads(1)
                .setMaxManifestFileSize(4 << 20)
                .setInfoLogLevel(InfoLogLevel.ERROR_LEVEL)
                .setMaxLogFileSize(256 << 10)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
        write = own(new WriteOptions()).setDisableWAL(true); // Raft's log has the writes that are not flushed
        BlockBasedTableConfig format = new BlockBasedTableConfig()
                .setBlockSize(BLOCK_SIZE_BYTES)
                .setBlockRestartInterval(KEYS_PER_RESTART)
                .setBlockCache(own(new LRUCache(config.cacheSizeBytes(), CACHE_SHARD_BITS)))
                .setFilterPolicy(own(new BloomFilter(FILTER_BITS_PER_KEY)));
        long bufferBytes = config.writeBufferSizeBytesMax();
        families = List.of(
                family(RocksDB.DEFAULT_COLUMN_FAMILY, format, bufferBytes / 8),
                family("records".getBytes(UTF_8), format, bufferBytes / 2),
                family("heads".getBytes(UTF_8), format, bufferBytes / 4));
    }

    private ColumnFamilyDescriptor family(byte[] name, BlockBasedTableConfig format, long memtableSizeBytes) {
        ColumnFamilyOptions options = own(new ColumnFamilyOptions())
                .setTableFormatConfig(format)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(Math.max(MEMTABLE_SIZE_BYTES_MIN, memtableSizeBytes))
                .setTargetFileSizeBase(FILE_SIZE_BYTES)
                .setMaxBytesForLevelBase(4 * FILE_SIZE_BYTES)
                .setMaxCompactionBytes(8 * FILE_SIZE_BYTES)
                .setOptimizeFiltersForHits(true); // the index of the key space asks only for records that exist
        return new ColumnFamilyDescriptor(name, options);
    }

    private <T extends AbstractNativeReference> T own(T reference) {
        owned.push(reference);
        return reference;
    }

    @Override
    public void close() {
        while (!owned.isEmpty()) {
            owned.pop().close();
        }
    }
}
