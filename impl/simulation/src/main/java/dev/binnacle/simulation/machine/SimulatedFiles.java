package dev.binnacle.simulation.machine;

import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A directory on a disk that keeps only forced data. After a crash each sector, each file name and each file length is
 * either as of the last force or as written since. The disk can be full, lose power during any operation, flip a bit of
 * confirmed data, and fail to force a file. After a failed force it treats the lost data as written, as Linux does.
 */
final class SimulatedFiles implements WalStorage {
    static final Path DIRECTORY = Path.of("wal");

    private static final int SECTOR_BYTES = 512;
    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private Map<String, FileContent> files = new TreeMap<>();
    private Map<String, FileContent> durableFiles = new TreeMap<>();
    private boolean hasDirectory;
    private boolean isFull;
    private int operationsLeft = NO_LIMIT;
    private long forcesUntilFailure;
    private long forceCount;
    private long writtenBytes;

    /** The current and the durable content of a file. */
    private static final class FileContent {
        private byte[] now = {};
        private byte[] durable = {};
        private int provenBytes;
        /**
         * Sectors lost by a failed force. Reads return their new content, but no later force writes them unless they
         * are written again.
         */
        private final BitSet lostSectors = new BitSet();
    }

    // ---- faults ----

    void setFull(boolean full) {
        isFull = full;
    }

    /** Lets the force with this number, counted from now, fail; 0 for none. */
    void failForce(long number) {
        forcesUntilFailure = number;
    }

    long forceCount() {
        return forceCount;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    /** The power fails after this number of modifying operations; all later ones fail. */
    void cutPowerAfter(int operations) {
        operationsLeft = operations;
    }

    /** The power fails and returns. */
    void crash(SimulationRandom random) {
        operationsLeft = NO_LIMIT;
        Map<String, FileContent> survivors = new TreeMap<>();
        boolean hasNewNames = random.nextBoolean(0.5);
        (hasNewNames ? files : durableFiles).forEach((name, content) -> survivors.put(name, content));
        for (FileContent content : survivors.values()) {
            content.now = tornContent(content, random);
            content.durable = content.now;
            content.lostSectors.clear();
        }
        files = survivors;
        durableFiles = new TreeMap<>(survivors);
    }

    /** What a snapshot of the volume has, which is what a power loss at this moment would leave. */
    SimulatedFiles copy(SimulationRandom random) {
        SimulatedFiles copy = new SimulatedFiles();
        copy.hasDirectory = hasDirectory;
        (random.nextBoolean(0.5) ? files : durableFiles).forEach((name, content) -> {
            FileContent copied = new FileContent();
            copied.now = tornContent(content, random);
            copied.durable = copied.now;
            copy.files.put(name, copied);
        });
        copy.durableFiles = new TreeMap<>(copy.files);
        return copy;
    }

    @SuppressWarnings("ReferenceEquality") // each write creates a new content
    private static byte[] tornContent(FileContent content, SimulationRandom random) {
        if (content.now == content.durable) {
            return content.now;
        }
        byte[] torn =
                Arrays.copyOf(content.durable, random.nextBoolean(0.5) ? content.durable.length : content.now.length);
        int share = random.between(0, 4); // quarters of the new content that reached the disk
        for (int from = 0; from < torn.length && from < content.now.length; from += SECTOR_BYTES) {
            if (random.between(0, 3) < share) {
                int length = Math.min(SECTOR_BYTES, Math.min(torn.length, content.now.length) - from);
                System.arraycopy(content.now, from, torn, from, length);
            }
        }
        return torn;
    }

    /**
     * Flips one bit of data that was confirmed by a force and followed by more forced data. Returns false if there is
     * none yet.
     */
    @SuppressWarnings("ReferenceEquality") // each write creates a new content
    boolean flipBit(long number) {
        List<FileContent> proven = new ArrayList<>();
        for (FileContent content : durableFiles.values()) {
            if (content.provenBytes > 0) {
                proven.add(content);
            }
        }
        if (proven.isEmpty()) {
            return false;
        }
        FileContent content = proven.get((int) (number % proven.size()));
        int bit = (int) (((number * 0x9E3779B97F4A7C15L) >>> 1) % (8L * content.provenBytes));
        byte[] before = content.now;
        content.now = flipBit(before, bit);
        content.durable = content.durable == before ? content.now : flipBit(content.durable, bit);
        return true;
    }

    private static byte[] flipBit(byte[] bytes, int bit) {
        byte[] flipped = bytes.clone();
        flipped[bit / 8] ^= (byte) (1 << (bit % 8));
        return flipped;
    }

    private void checkPower() throws IOException {
        if (operationsLeft <= 0) {
            throw new IOException("the power is off");
        }
        operationsLeft -= operationsLeft == NO_LIMIT ? 0 : 1;
    }

    // ---- operations ----

    @Override
    public StorageFile open(Path path) throws IOException {
        checkPower();
        String name = name(path);
        if (isFull && !files.containsKey(name)) {
            throw new IOException("No space left on device");
        }
        return new OpenFile(files.computeIfAbsent(name, missing -> new FileContent()));
    }

    @Override
    public StorageFile openReadOnly(Path path) throws IOException {
        FileContent content = files.get(name(path));
        if (content == null) {
            throw new IOException("no such file: " + path);
        }
        return new OpenFile(content);
    }

    @Override
    public void forceDirectoryEntry(Path path) throws IOException {
        checkPower();
        durableFiles = new TreeMap<>(files);
    }

    @Override
    public void delete(Path path) throws IOException {
        checkPower();
        files.remove(name(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        checkPower();
        FileContent content = files.remove(name(from));
        if (content == null) {
            throw new IOException("no such file: " + from);
        }
        files.put(name(to), content);
    }

    @Override
    public boolean exists(Path path) {
        return path.getNameCount() == 1 ? hasDirectory : files.containsKey(name(path));
    }

    @Override
    public void createDirectory(Path directory) {
        hasDirectory = true;
    }

    @Override
    public List<Path> list(Path directory) {
        return files.keySet().stream().map(directory::resolve).toList();
    }

    @Override
    public Closeable lock(Path directory) {
        return () -> {};
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private final class OpenFile implements StorageFile {
        private final FileContent content;

        OpenFile(FileContent content) {
            this.content = content;
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            checkPower();
            writtenBytes += source.remaining();
            int end = (int) position + source.remaining();
            if (isFull && end > content.now.length) {
                throw new IOException("No space left on device");
            }
            byte[] changed = Arrays.copyOf(content.now, Math.max(end, content.now.length));
            source.get(changed, (int) position, source.remaining());
            content.now = changed;
            content.lostSectors.clear((int) position / SECTOR_BYTES, (end + SECTOR_BYTES - 1) / SECTOR_BYTES);
        }

        @Override
        public int read(ByteBuffer target, long position) {
            int available = content.now.length - (int) position;
            if (available <= 0) {
                return -1;
            }
            int bytes = Math.min(available, target.remaining());
            target.put(content.now, (int) position, bytes);
            return bytes;
        }

        @Override
        public void force() throws IOException {
            checkPower();
            forceCount++;
            boolean isFailing = forcesUntilFailure == 1;
            forcesUntilFailure = Math.max(0, forcesUntilFailure - 1);
            if (isFailing) {
                content.lostSectors.set(0, content.now.length / SECTOR_BYTES + 1);
                throw new IOException("Input/output error");
            }
            if (!Arrays.equals(content.now, content.durable)) { // only a later record proves the earlier ones
                content.provenBytes = usedBytes(content.durable);
            }
            content.durable = content.lostSectors.isEmpty() ? content.now : withoutLostSectors();
        }

        /** Some parts of a reused file keep their old records, and others get zeros. */
        @Override
        public boolean isCached(long from, long to) {
            return from / (to - from) % 4 != 2;
        }

        private byte[] withoutLostSectors() {
            byte[] written = content.now.clone();
            content.lostSectors.stream().map(sector -> sector * SECTOR_BYTES).forEach(from -> {
                for (int at = from; at < Math.min(from + SECTOR_BYTES, written.length); at++) {
                    written[at] = at < content.durable.length ? content.durable[at] : 0;
                }
            });
            return written;
        }

        private static int usedBytes(byte[] bytes) {
            int used = bytes.length;
            while (used > 0 && bytes[used - 1] == 0) {
                used--;
            }
            return used;
        }

        @Override
        public void close() {}
    }
}
