package dev.binnacle.replication.storage;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The id of a data dir, and those with which it has met the other members. Log and database carry the same id in a
 * {@link Label}. A member takes no part in Raft before its record is {@link Stage#COMPLETE}.
 *
 * @param id random, never 0
 * @param generation of the member; see {@link dev.binnacle.raft.ServerIds}
 * @param restoreId tells apart clusters that have the same members. It is 0 for a cluster that
 *     began empty, in etcd, or under an earlier release; a restore and a forced new cluster give it another value
 * @param formerId the id that log and database may still carry until the record is complete; 0 for no label
 * @param peers by member id
 * @param peerUrls of the other members, to find them when the database is lost
 * @param notes each is a line of its own, which a release that does not know it ignores
 */
public record DataDirRecord(
        long id,
        int generation,
        Origin origin,
        long restoreId,
        Stage stage,
        long formerId,
        Map<Long, KnownDataDir> peers,
        List<URI> peerUrls,
        Map<Note, String> notes) {
    private static final String FIRST_WORDS = "binnacle data dir, version ";
    private static final int VERSION = 2;

    /** How the data dir began. */
    public enum Origin {
        /** Without data. */
        EMPTY,
        /**
         * By an <i>order</i>: a restore, a rescue or {@code --force-new-cluster}. It is never given up for data with
         * another restore id.
         */
        RESTORED,
        /** With the data of etcd, or with files whose record is missing. */
        EARLIER
    }

    /** How far the files of the data dir are. Each change of several files begins and ends with a new stage. */
    public enum Stage {
        /** Log and database need not exist yet. */
        CREATING,
        /** Log and database exist, and are getting the label with the id. */
        LABELLING,
        COMPLETE,
        /** The former files are being set aside. */
        REPLACING
    }

    /** What a start must remember of earlier ones. */
    public enum Note {
        /** When a member of a restored cluster got these files, or the time of the rescue under which they have run. */
        RESTORED_AT,
        /** The peer URL of a member whose cluster has stopped this lone member. */
        RIVAL,
        /** These files have run without {@code --force-new-cluster}, so that flag is no leftover. */
        UNFLAGGED,
        /** A leftover flag may have made this cluster of one, so no write confirms it. */
        DOUBTED,
        /** The index of the last entry that the log had when {@code --force-new-cluster} made these files. */
        FORCED_AFTER,
        /** A client has written since the order that has made these files. */
        CONFIRMED,
        /** The peer URLs of former members that have served with a majority after that order, until they are gone. */
        OUTVOTED_BY
    }

    /** @param id 0 if it is unknown */
    public record KnownDataDir(int generation, long id) {}

    public DataDirRecord {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        peerUrls = List.copyOf(peerUrls);
        notes = Collections.unmodifiableSortedMap(new TreeMap<>(notes));
    }

    /** A record with a new id, in the stage {@link Stage#CREATING}. */
    public static DataDirRecord create(RandomGenerator random, int generation, Origin origin, List<URI> peerUrls) {
        long id = random.nextLong() | 1;
        return new DataDirRecord(id, generation, origin, 0, Stage.CREATING, 0, Map.of(), peerUrls, Map.of());
    }

    public Label label() {
        return new Label(id, restoreId);
    }

    DataDirRecord withStage(Stage next, long labelledId) {
        return new DataDirRecord(id, generation, origin, restoreId, next, labelledId, peers, peerUrls, notes);
    }

    DataDirRecord withRestoreId(long next) {
        return new DataDirRecord(id, generation, origin, next, stage, formerId, peers, peerUrls, notes);
    }

    public DataDirRecord withPeer(long memberId, KnownDataDir dataDir) {
        Map<Long, KnownDataDir> more = new TreeMap<>(peers);
        more.put(memberId, dataDir);
        return withPeers(more);
    }

    /** The record of the same data dir, once a backup has been restored into it. */
    public DataDirRecord restored() {
        return new DataDirRecord(id, generation, Origin.RESTORED, 0, stage, formerId, peers, peerUrls, notes);
    }

    public DataDirRecord withPeers(Map<Long, KnownDataDir> dataDirs) {
        return new DataDirRecord(id, generation, origin, restoreId, stage, formerId, dataDirs, peerUrls, notes);
    }

    public DataDirRecord withPeerUrls(List<URI> urls) {
        return new DataDirRecord(id, generation, origin, restoreId, stage, formerId, peers, urls, notes);
    }

    public DataDirRecord restoredAt(long timeMs) {
        return with(Note.RESTORED_AT, timeMs == 0 ? "" : Long.toString(timeMs));
    }

    /** 0 if it is unknown. */
    public long restoredAtMs() {
        return Long.parseLong(notes.getOrDefault(Note.RESTORED_AT, "0"));
    }

    /** 0 if no force has made these files. */
    public long forcedAfterIndex() {
        return Long.parseLong(notes.getOrDefault(Note.FORCED_AFTER, "0"));
    }

    /** Adds to {@link #formerMajority}. */
    public DataDirRecord outvotedBy(Collection<URI> urls) {
        Stream<URI> all = Stream.concat(formerMajority().stream(), urls.stream());
        return with(Note.OUTVOTED_BY, all.distinct().sorted().map(URI::toString).collect(Collectors.joining(",")));
    }

    /** See {@link Note#OUTVOTED_BY}. */
    public List<URI> formerMajority() {
        String urls = notes.get(Note.OUTVOTED_BY);
        return urls == null
                ? List.of()
                : Stream.of(urls.split(",", -1)).map(URI::create).toList();
    }

    /** Whether {@code --force-new-cluster} may have stayed since it made these files, or those before a healing. */
    boolean mayHaveOldFlag() {
        return (origin == Origin.RESTORED || generation > 0) && !has(Note.UNFLAGGED);
    }

    public DataDirRecord afterRun(boolean hasFlag) {
        return mayHaveOldFlag() && !hasFlag ? with(Note.UNFLAGGED, true) : this;
    }

    public boolean has(Note note) {
        return notes.containsKey(note);
    }

    public DataDirRecord with(Note note, boolean holds) {
        return with(note, holds ? "yes" : "");
    }

    /** @param word empty to take the note away */
    DataDirRecord with(Note note, String word) {
        Map<Note, String> next = new TreeMap<>(notes);
        next.compute(note, (any, former) -> word.isEmpty() ? null : word);
        return new DataDirRecord(id, generation, origin, restoreId, stage, formerId, peers, peerUrls, next);
    }

    /** Whether the log or the database with this label is a part of this data dir. */
    boolean owns(MemberFiles.Part part, Label label) {
        boolean mayHaveFormerId = stage == Stage.LABELLING
                || (stage == Stage.CREATING && origin != Origin.EMPTY && part == MemberFiles.Part.DATABASE);
        return label.dataDirId() == id || (mayHaveFormerId && label.dataDirId() == formerId);
    }

    public byte[] encode() {
        String head = FIRST_WORDS + "%d\nid %x\ngeneration %d\norigin %s\nhistory %x\nstage %s\nformer-id %x";
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT, head, VERSION, id, generation, wordOf(origin), restoreId, wordOf(stage), formerId));
        notes.forEach((note, word) -> lines.add(wordOf(note) + " " + word));
        peers.forEach((peer, known) ->
                lines.add(String.format(Locale.ROOT, "peer %x %d %x", peer, known.generation, known.id)));
        peerUrls.forEach(url -> lines.add("url " + url));
        return ChecksummedText.encode(String.join("\n", lines) + "\n");
    }

    private static String wordOf(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns nothing if the bytes are damaged. Log and database of a record of version 1 have no labels yet.
     *
     * @throws StartException if they are of a later version
     */
    static Optional<DataDirRecord> decode(byte[] bytes) throws StartException {
        String content = ChecksummedText.decode(bytes).orElse(null);
        if (content == null) {
            return Optional.empty();
        }
        if (!content.startsWith(FIRST_WORDS + "1\n") && !content.startsWith(FIRST_WORDS + VERSION + "\n")) {
            throw new StartException("the data dir was written by a later release; start that release or a newer one");
        }
        Map<String, String> fields = new HashMap<>(Map.of("history", "0", "stage", "labelling", "former-id", "0"));
        Map<Long, KnownDataDir> peers = new TreeMap<>();
        List<URI> urls = new ArrayList<>();
        for (String line : content.lines().toList()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "peer" -> peers.put(hex(words[1]), new KnownDataDir(Integer.parseInt(words[2]), hex(words[3])));
                case "url" -> urls.add(URI.create(words[1]));
                default -> fields.put(words[0], words[1]);
            }
        }
        if (fields.replace("origin", "replacing", "empty")) { // version 1 has this stage as an origin
            fields.put("stage", "replacing");
        }
        Map<Note, String> notes = new TreeMap<>();
        for (Note note : Note.values()) {
            notes.compute(note, (any, none) -> fields.get(wordOf(note)));
        }
        UnaryOperator<String> field =
                name -> Objects.requireNonNull(fields.get(name), name).toUpperCase(Locale.ROOT);
        return Optional.of(new DataDirRecord(
                hex(field.apply("id")),
                Integer.parseInt(field.apply("generation")),
                Origin.valueOf(field.apply("origin")),
                hex(field.apply("history")),
                Stage.valueOf(field.apply("stage")),
                hex(field.apply("former-id")),
                peers,
                urls,
                notes));
    }

    static long hex(String digits) {
        return Long.parseUnsignedLong(digits, 16);
    }

    /** The peer URLs of all members but one. */
    public static List<URI> urlsOfOthers(List<ClusterMember> members, long memberId) {
        return members.stream()
                .filter(member -> member.memberId() != memberId)
                .flatMap(member -> member.peerUrls().stream())
                .map(URI::create)
                .toList();
    }
}
