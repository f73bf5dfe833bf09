package dev.binnacle.backup.location;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A target in memory that notes its requests, such as {@code put NAME}, and lets a test act before each. */
public final class RecordingTarget implements BackupTarget {
    private final MemoryTarget files;
    private final List<String> requests = new ArrayList<>();
    private Hook hook = request -> {};
    private boolean isBilled;
    private int listedCount;

    /** Runs before a request, and may refuse it. */
    public interface Hook {
        void before(String request) throws IOException;
    }

    public RecordingTarget() {
        this(() -> UNKNOWN_TIME);
    }

    public RecordingTarget(LongSupplier clockMs) {
        files = new MemoryTarget(clockMs);
    }

    public void setBilled(boolean next) {
        isBilled = next;
    }

    public void onRequest(Hook next) {
        hook = next;
    }

    /** Refuses the requests in which this expression is found. */
    public void refuse(String regex) {
        Predicate<String> isRefused = Pattern.compile(regex).asPredicate();
        hook = request -> {
            if (isRefused.test(request)) {
                throw new IOException("refused " + request);
            }
        };
    }

    public void repair() {
        hook = request -> {};
    }

    /** The requests since the last call, as far as this expression is found in them. */
    public List<String> takeRequests(String regex) {
        List<String> taken =
                requests.stream().filter(Pattern.compile(regex).asPredicate()).toList();
        requests.clear();
        return taken;
    }

    /** How many names the listings have passed on since the last call. */
    public int takeListedCount() {
        int count = listedCount;
        listedCount = 0;
        return count;
    }

    public void forgetRequests() {
        requests.clear();
        listedCount = 0;
    }

    public List<String> namesWith(String text) throws IOException {
        return files.firstNames("", "", Integer.MAX_VALUE).stream()
                .filter(name -> name.contains(text))
                .toList();
    }

    /** Removes the files whose name has this text. */
    public void lose(String text) throws IOException {
        files.delete(namesWith(text));
    }

    /** Flips a bit in the files whose name has this text. */
    public void damage(String text) throws IOException {
        for (String name : namesWith(text)) {
            byte[] bytes = files.get(name).clone();
            bytes[bytes.length / 2] ^= 1;
            files.put(name, bytes);
        }
    }

    private void request(String request) throws IOException {
        requests.add(request);
        hook.before(request);
    }

    @Override
    public String url() {
        return files.url();
    }

    @Override
    public boolean isBilled() {
        return isBilled;
    }

    @Override
    public long put(String name, byte[] bytes) throws IOException {
        request("put " + name);
        return files.put(name, bytes);
    }

    @Override
    public byte[] get(String name) throws IOException {
        request("get " + name);
        return files.get(name);
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        request("list " + folder);
        files.list(folder, startAfter, name -> {
            listedCount++;
            return visitor.visit(name);
        });
    }

    @Override
    public List<String> topFolders(String start) throws IOException {
        request("folders " + start);
        return files.topFolders(start);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        request("delete " + String.join(" ", names));
        files.delete(names);
    }
}
