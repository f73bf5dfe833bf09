package dev.binnacle.backup.location;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Turns the pages of a server into complete and sorted listings. Once the server has shown that it does not sort, each
 * listing is read whole and sorted here. Thread-safe.
 */
final class S3Listing {
    /** A larger listing without an order is read several times. */
    private static final int SORTED_NAMES_MAX = 1 << 15;

    /** A hundred times as many as 14 days of unmerged changes need. */
    private static final int PAGE_COUNT_MAX = 120_000;

    private final String prefix;
    private final PageSource source;
    private volatile boolean isSorted = true;

    /** Sends one request, and passes its response through {@link #requireComplete}. */
    interface PageSource {
        ListObjectsV2Response fetch(ListObjectsV2Request request) throws IOException;
    }

    /** The server does not know a parameter. Servers without an order refuse those that rely on one. */
    static final class UnsupportedRequestException extends IOException {
        private static final long serialVersionUID = 1L;

        UnsupportedRequestException(String message) {
            super(message);
        }
    }

    S3Listing(String prefix, PageSource source) {
        this.prefix = prefix;
        this.source = source;
    }

    /** The SDK takes an empty body, or any other XML, for a listing without files. */
    static ListObjectsV2Response requireComplete(ListObjectsV2Response page) throws IOException {
        int entryCount = page.contents().size() + page.commonPrefixes().size();
        if (page.isTruncated() == null || (page.keyCount() != null && page.keyCount() > entryCount)) {
            throw new TransientTargetException("S3 sends an incomplete page of a listing", false);
        }
        if (page.isTruncated()
                && Objects.toString(page.nextContinuationToken(), "").isEmpty()) {
            throw new TransientTargetException(
                    "S3 sends a part of a listing without a token for the rest; the server must support ListObjectsV2",
                    true);
        }
        return page;
    }

    void list(String folder, String startAfter, BackupTarget.NameVisitor visitor) throws IOException {
        if (isSorted && listInOrderOfServer(folder, startAfter, visitor)) {
            return;
        }
        String after = startAfter;
        while (true) {
            NavigableSet<String> names = new Pages(folder, "", false).smallest(greaterThan(after), SORTED_NAMES_MAX);
            isSorted = false; // only now it is known that a refusal was about the parameter
            if (!visitAll(names, visitor) || names.size() < SORTED_NAMES_MAX) {
                return;
            }
            after = names.last();
        }
    }

    /** Returns false if the server turns out to have no order before any name is visited. */
    private boolean listInOrderOfServer(String folder, String startAfter, BackupTarget.NameVisitor visitor)
            throws IOException {
        Pages pages = new Pages(folder, startAfter, false);
        List<String> names;
        try {
            names = pages.next();
        } catch (UnsupportedRequestException e) {
            return false;
        }
        if (!pages.isAscending) {
            return false;
        }
        while (visitAll(names.stream().filter(greaterThan(startAfter)).toList(), visitor) && pages.hasMore) {
            names = pages.next();
            if (!pages.isAscending) {
                isSorted = false;
                throw new IOException("the pages of a listing of S3 are not sorted; the next attempt will sort them");
            }
        }
        return true;
    }

    private static Predicate<String> greaterThan(String limit) {
        return name -> name.compareTo(limit) > 0;
    }

    private static boolean visitAll(Iterable<String> names, BackupTarget.NameVisitor visitor) throws IOException {
        for (String name : names) {
            if (!visitor.visit(name)) {
                return false;
            }
        }
        return true;
    }

    void listInAnyOrder(String folder, Consumer<String> visitor) throws IOException {
        new Pages(folder, "", false).forEach(visitor);
    }

    List<String> topFolders(String start) throws IOException {
        Predicate<String> isWanted = name -> name.startsWith(start);
        try {
            return List.copyOf(new Pages(start, "", true).smallest(isWanted, BackupTarget.PAGE_SIZE));
        } catch (UnsupportedRequestException e) { // the server takes only prefixes that end with a slash
            return List.copyOf(new Pages("", "", true).smallest(isWanted, BackupTarget.PAGE_SIZE));
        }
    }

    /** One listing in the order of the server. */
    private final class Pages {
        private final boolean isOfFolders;
        private final Set<String> tokens = new HashSet<>();
        private ListObjectsV2Request request;
        private String last = "";
        private boolean hasMore = true;
        private boolean isAscending = true;

        Pages(String start, String startAfter, boolean isOfFolders) {
            this.isOfFolders = isOfFolders;
            this.request = ListObjectsV2Request.builder()
                    .prefix(prefix + start)
                    .startAfter(startAfter.isEmpty() ? null : prefix + startAfter)
                    .delimiter(isOfFolders ? "/" : null)
                    .build();
        }

        /** Joins short pages, because a few names can be in order by chance. */
        List<String> next() throws IOException {
            List<String> names = new ArrayList<>();
            while (hasMore && names.size() < BackupTarget.PAGE_SIZE) {
                ListObjectsV2Response page = source.fetch(request);
                for (String key : isOfFolders
                        ? page.commonPrefixes().stream()
                                .map(CommonPrefix::prefix)
                                .toList()
                        : page.contents().stream().map(S3Object::key).toList()) {
                    add(key, names);
                }
                hasMore = page.isTruncated();
                if (hasMore && (!tokens.add(page.nextContinuationToken()) || tokens.size() == PAGE_COUNT_MAX)) {
                    throw new IOException("a listing of S3 does not end; the server must support continuation tokens");
                }
                request = request.copy(next -> next.startAfter(null).continuationToken(page.nextContinuationToken()));
            }
            return names;
        }

        private void add(@Nullable String key, List<String> names) throws IOException {
            if (key == null || !key.startsWith(request.prefix())) {
                throw new IOException(
                        "S3 lists a key outside the prefix " + request.prefix() + "; the server must support prefixes");
            }
            String name = key.substring(prefix.length());
            if (!name.isEmpty() && name.endsWith("/") == isOfFolders) {
                isAscending &= name.compareTo(last) > 0;
                last = name;
                names.add(isOfFolders ? name.substring(0, name.length() - 1) : name);
            }
        }

        void forEach(Consumer<String> visitor) throws IOException {
            while (hasMore) {
                next().forEach(visitor);
            }
        }

        NavigableSet<String> smallest(Predicate<String> isWanted, int countMax) throws IOException {
            NavigableSet<String> names = new TreeSet<>();
            forEach(name -> {
                if (isWanted.test(name) && names.add(name) && names.size() > countMax) {
                    names.pollLast();
                }
            });
            return names;
        }
    }
}
