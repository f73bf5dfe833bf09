package dev.binnacle.backup;

import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.MemoryTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A bucket in memory. It counts requests as S3 does, expires files, and fails when it is told to. */
final class TestTarget implements BackupTarget {
    private final VirtualTime time;
    private final MemoryTarget files;
    private final Map<String, Long> writtenAtMs = new HashMap<>();
    private Fault fault = Fault.NONE;
    private long fileCountMax = Long.MAX_VALUE;
    private long requestCount;

    enum Fault {
        NONE,
        UNREACHABLE,
        DELETES_DENIED
    }

    /** @param hasClock false for a directory on the machine of the member, which has no other opinion of the time */
    TestTarget(VirtualTime time, boolean hasClock) {
        this.time = time;
        this.files = new MemoryTarget(hasClock ? time::nowMs : () -> UNKNOWN_TIME);
    }

    void setFault(Fault next) {
        fault = next;
    }

    /** From now on, it takes a file only after another was deleted. */
    void fill() {
        fileCountMax = fileCount();
    }

    long requestCount() {
        return requestCount;
    }

    int fileCount() {
        return writtenAtMs.size();
    }

    List<String> namesWith(String text) {
        return writtenAtMs.keySet().stream()
                .filter(name -> name.contains(text))
                .sorted()
                .toList();
    }

    /** Applies a lifecycle rule. */
    void expire(Duration age) {
        remove(namesWith("").stream()
                .filter(name -> writtenAtMs.getOrDefault(name, 0L) < time.nowMs() - age.toMillis())
                .toList());
    }

    private void remove(List<String> names) {
        files.delete(names);
        names.forEach(writtenAtMs::remove);
    }

    private void request() throws IOException {
        requestCount++;
        if (fault == Fault.UNREACHABLE) {
            throw new IOException("the target does not answer");
        }
    }

    @Override
    public String url() {
        return files.url();
    }

    @Override
    public boolean isBilled() {
        return true;
    }

    @Override
    public long put(String name, byte[] bytes) throws IOException {
        request();
        if (fileCount() >= fileCountMax) {
            throw new IOException("the target is full");
        }
        writtenAtMs.put(name, time.nowMs());
        return files.put(name, bytes);
    }

    @Override
    public byte[] get(String name) throws IOException {
        request();
        return files.get(name);
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        request();
        long[] nameCount = {0};
        files.list(folder, startAfter, name -> {
            if (nameCount[0] > 0 && nameCount[0] % PAGE_SIZE == 0) {
                request();
            }
            nameCount[0]++;
            return visitor.visit(name);
        });
    }

    @Override
    public List<String> topFolders(String start) throws IOException {
        request();
        return files.topFolders(start);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        for (int from = 0; from < names.size(); from += PAGE_SIZE) {
            request();
        }
        if (fault == Fault.DELETES_DENIED) {
            throw new IOException("access denied");
        }
        remove(names);
    }
}
