package dev.binnacle.inspect.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/** The keys below a common prefix that ends with a slash. Sizes include those of all folders within it. */
public final class Folder {
    private final String name;
    private long keyCount;
    private long currentBytes;
    private long storedBytes;
    private long revision;
    private final List<Folder> folders = new ArrayList<>(0);
    private int omittedCount;
    private long omittedBytes;

    /**
     * Which folders a tree contains. The others are part of the folders above them.
     *
     * @param depthMax levels below the root
     * @param foldersMax within one folder; the largest are kept
     * @param sizeBytesMin smallest size
     */
    public record Limits(int depthMax, int foldersMax, long sizeBytesMin) {}

    private Folder(String name) {
        this.name = name;
    }

    /** Builds the tree of all keys. Only the folders on the way to the current one are open at a time. */
    public static Folder tree(KeyIndex keys, Limits limits) {
        ByteStrings paths = new ByteStrings();
        List<Folder> sums = sums(keys, paths, limits.depthMax);
        Folder root = new Folder("");
        Deque<Folder> open = new ArrayDeque<>(List.of(root));
        List<Integer> ends = new ArrayList<>(List.of(0)); // of the open folders, in the last path
        byte[] last = {};
        for (int number : paths.sorted()) {
            byte[] path = paths.get(number);
            int common = commonBytes(last, path);
            while (ends.getLast() > common) {
                close(open, ends, limits);
            }
            openFolders(open, ends, path);
            open.element().addSums(sums.get(number));
            last = path;
        }
        while (open.size() > 1) {
            close(open, ends, limits);
        }
        root.prune(limits);
        return root;
    }

    /** Sums up the keys that are directly in each folder. There are fewer folders to sort than keys. */
    private static List<Folder> sums(KeyIndex keys, ByteStrings paths, int depthMax) {
        List<Folder> sums = new ArrayList<>();
        for (int number = 0; number < keys.count(); number++) {
            byte[] key = keys.key(number);
            int folder = paths.numberOf(key, pathBytes(key, depthMax));
            if (folder == sums.size()) {
                sums.add(new Folder(""));
            }
            sums.get(folder).addKey(keys, number);
        }
        return sums;
    }

    /**
     * The length of the key through its last slash, or through that of the deepest folder. A slash at the start is
     * none.
     */
    private static int pathBytes(byte[] key, int depthMax) {
        int end = 0;
        int depth = 0;
        for (int at = 1; at < key.length && depth < depthMax; at++) {
            if (key[at] == '/') {
                end = at + 1;
                depth++;
            }
        }
        return end;
    }

    private static int commonBytes(byte[] one, byte[] other) {
        int mismatch = Arrays.mismatch(one, other);
        return mismatch < 0 ? one.length : mismatch;
    }

    private static void openFolders(Deque<Folder> open, List<Integer> ends, byte[] path) {
        int start = ends.getLast();
        for (int at = Math.max(1, start); at < path.length; at++) {
            if (path[at] == '/') {
                open.push(new Folder(new String(path, start, at + 1 - start, UTF_8)));
                ends.add(at + 1);
                start = at + 1;
            }
        }
    }

    private static void close(Deque<Folder> open, List<Integer> ends, Limits limits) {
        Folder closed = open.pop();
        ends.removeLast();
        closed.prune(limits);
        open.element().add(closed, limits);
    }

    private void addKey(KeyIndex keys, int number) {
        keyCount += keys.isDeleted(number) ? 0 : 1;
        currentBytes += keys.currentBytes(number);
        storedBytes += keys.storedBytes(number);
        revision = Math.max(revision, keys.revision(number));
    }

    private void addSums(Folder other) {
        keyCount += other.keyCount;
        currentBytes += other.currentBytes;
        storedBytes += other.storedBytes;
        revision = Math.max(revision, other.revision);
    }

    private void add(Folder folder, Limits limits) {
        addSums(folder);
        folders.add(folder);
        if (folders.size() > 2 * limits.foldersMax) {
            prune(limits);
        }
    }

    /** Keeps the largest folders, the largest first. */
    private void prune(Limits limits) {
        folders.sort(Comparator.comparingLong(Folder::storedBytes).reversed());
        while (!folders.isEmpty()
                && (folders.size() > limits.foldersMax || folders.getLast().storedBytes < limits.sizeBytesMin)) {
            omittedCount++;
            omittedBytes += folders.removeLast().storedBytes;
        }
    }

    /** The last part of the prefix, with its slash; empty for the root. */
    public String name() {
        return name;
    }

    /** Number of keys that exist. */
    public long keyCount() {
        return keyCount;
    }

    /** Size of the newest versions. */
    public long currentBytes() {
        return currentBytes;
    }

    /** Size of all stored versions. */
    public long storedBytes() {
        return storedBytes;
    }

    /** Revision of the last change. */
    public long revision() {
        return revision;
    }

    /** The largest folders within this one, the largest first. */
    public List<Folder> folders() {
        return List.copyOf(folders);
    }

    /** Number of smaller folders that are not listed. */
    public int omittedCount() {
        return omittedCount;
    }

    public long omittedBytes() {
        return omittedBytes;
    }
}
