package dev.binnacle.backup;

import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.FakeS3;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.location.S3Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bucket that is reached through the real client of S3, and can spoil one request. To save time, only the call with
 * that request then goes over HTTP, and the other calls go straight to the same files.
 */
final class SpoiledBucket implements BackupTarget {
    private final MemoryTarget files = new MemoryTarget(() -> UNKNOWN_TIME);
    private final BackupTarget client;
    private final List<SentRequest> sent = Collections.synchronizedList(new ArrayList<>());
    private final @Nullable SentRequest spoiled;
    private final AtomicInteger callCount = new AtomicInteger();
    private volatile int runningCall;

    /** @param position among the requests of one call of the target, which may need several pages */
    record SentRequest(int call, long position, String text) {}

    /** @param spoiled null to send all calls over HTTP */
    SpoiledBucket(FakeS3 server, BackupTarget client, @Nullable SentRequest spoiled, S3Fault fault) {
        this.client = client;
        this.spoiled = spoiled;
        server.setObjects(files);
        server.spoil(text -> {
            SentRequest request = new SentRequest(
                    runningCall,
                    sent.stream().filter(each -> each.call == runningCall).count(),
                    text);
            sent.add(request);
            // The HTTP client of the JDK silently repeats a request once if it gets no response.
            boolean isRepeated = fault == S3Fault.NO_RESPONSE
                    && new SentRequest(request.call, request.position - 1, text).equals(spoiled);
            return request.equals(spoiled) || isRepeated ? fault : S3Fault.NONE;
        });
    }

    MemoryTarget files() {
        return files;
    }

    List<SentRequest> sent() {
        return List.copyOf(sent);
    }

    private BackupTarget next() {
        runningCall = callCount.incrementAndGet();
        return spoiled == null || spoiled.call == runningCall ? client : files;
    }

    @Override
    public String url() {
        return client.url();
    }

    @Override
    public boolean isBilled() {
        return true;
    }

    /** The server does not know the virtual time. */
    @Override
    public long put(String name, byte[] bytes) throws IOException {
        next().put(name, bytes);
        return UNKNOWN_TIME;
    }

    @Override
    public byte[] get(String name) throws IOException {
        return next().get(name);
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        BackupTarget target = next();
        int call = runningCall;
        target.list(folder, startAfter, name -> {
            boolean goesOn = visitor.visit(name);
            runningCall = call; // the visitor may have deleted files
            return goesOn;
        });
    }

    @Override
    public void listInAnyOrder(String folder, Consumer<String> visitor) throws IOException {
        next().listInAnyOrder(folder, visitor);
    }

    @Override
    public List<String> topFolders(String start) throws IOException {
        return next().topFolders(start);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        next().delete(names);
    }
}
