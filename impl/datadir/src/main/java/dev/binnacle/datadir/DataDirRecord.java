package dev.binnacle.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.config.StartException;
import dev.binnacle.store.ClusterMember;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/**
 * The id of a data dir, and those with which it has met the other members. It is written after log and database were
 * created, so a data dir that has it must have them, too.
 *
 * @param id random, never 0
 * @param generation of the member; see {@link dev.binnacle.raft.ServerIds}
 * @param peers by member id
 * @param peerUrls of the other members, to find them when the database is lost
 */
public record DataDirRecord(
        long id, int generation, Origin origin, SortedMap<Long, KnownDataDir> peers, List<URI> peerUrls) {
    private static final String FIRST_LINE = "binnacle data dir, version 1";

    /** How the data dir began. */
    public enum Origin {
        /** Without data. */
        EMPTY,
        /** From a backup, or by {@code --force-new-cluster}. It is never given up for the data of other members. */
        RESTORED,
        /** With the data of etcd, or of a release without this record. */
        EARLIER,
        /** Its former files are being set aside, and it has no new ones yet. */
        REPLACING
    }

    /** @param id 0 for a member of a release whose data dirs have none */
    public record KnownDataDir(int generation, long id) {}

    public DataDirRecord {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        peerUrls = List.copyOf(peerUrls);
    }

    static DataDirRecord create(RandomGenerator random, int generation, Origin origin, List<URI> peerUrls) {
        return new DataDirRecord(random.nextLong() | 1, generation, origin, new TreeMap<>(), peerUrls);
    }

    public DataDirRecord withPeer(long memberId, KnownDataDir dataDir) {
        SortedMap<Long, KnownDataDir> more = new TreeMap<>(peers);
        more.put(memberId, dataDir);
        return new DataDirRecord(id, generation, origin, more, peerUrls);
    }

    public DataDirRecord withPeerUrls(List<URI> urls) {
        return new DataDirRecord(id, generation, origin, peers, urls);
    }

    /** Lines of text; the last one has a checksum of the others. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder(FIRST_LINE)
                .append("\nid ")
                .append(Long.toHexString(id))
                .append("\ngeneration ")
                .append(generation)
                .append("\norigin ")
                .append(origin.name().toLowerCase(Locale.ROOT))
                .append('\n');
        peers.forEach((memberId, known) -> text.append("peer " + Long.toHexString(memberId) + " " + known.generation
                + " " + Long.toHexString(known.id) + "\n"));
        peerUrls.forEach(url -> text.append("url ").append(url).append('\n'));
        return (text + checksumLine(text.toString())).getBytes(UTF_8);
    }

    private static String checksumLine(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(UTF_8));
        return "crc32c " + Long.toHexString(crc.getValue()) + "\n";
    }

    /**
     * Returns nothing if the bytes are damaged.
     *
     * @throws StartException if they are of a later version
     */
    static Optional<DataDirRecord> decode(byte[] bytes) throws StartException {
        String text = new String(bytes, UTF_8);
        String content = text.substring(0, Math.max(0, text.lastIndexOf("crc32c ")));
        if (content.isEmpty() || !text.equals(content + checksumLine(content))) {
            return Optional.empty();
        }
        if (!content.startsWith(FIRST_LINE + "\n")) {
            throw new StartException("the data dir was written by a later release; start that release or a newer one");
        }
        List<String[]> lines = content.lines().map(line -> line.split(" ", -1)).toList();
        SortedMap<Long, KnownDataDir> peers = new TreeMap<>();
        List<URI> urls = new ArrayList<>();
        for (String[] words : lines) {
            if (words[0].equals("peer")) {
                peers.put(hex(words[1]), new KnownDataDir(Integer.parseInt(words[2]), hex(words[3])));
            } else if (words[0].equals("url")) {
                urls.add(URI.create(words[1]));
            }
        }
        Origin origin = Origin.valueOf(lines.get(3)[1].toUpperCase(Locale.ROOT));
        return Optional.of(
                new DataDirRecord(hex(lines.get(1)[1]), Integer.parseInt(lines.get(2)[1]), origin, peers, urls));
    }

    private static long hex(String digits) {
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
