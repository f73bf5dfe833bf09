package dev.binnacle.etcd.memory;

import com.google.protobuf.ByteString;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user and the prefix of most requests of a connection, by a majority vote (Boyer and Moore) among samples. Only
 * the event loop adds samples; any thread may read the result.
 */
public final class UsualRequest {
    private static final int TEXT_LENGTH_MAX = 200;
    /** A prime, so that the samples do not follow the cycle of a client. */
    private static final int SAMPLE_INTERVAL = 61;
    /** So many samples replace the habit of an old connection. */
    private static final int LEAD_MAX = 16;
    /** Up to two folders, as in {@code /registry/pods/}; else a name up to its first separator or digit. */
    private static final Pattern PREFIX = Pattern.compile("/?(?:[^/]+/){1,2}|[^:._0-9-]+[:._-]?|");

    private volatile UserAndPrefix usual = UserAndPrefix.UNKNOWN;
    private long requestCount;
    private int lead;

    /** Each is empty if it is not known. */
    public record UserAndPrefix(String user, String prefix) {
        public static final UserAndPrefix UNKNOWN = new UserAndPrefix("", "");
    }

    public static String prefixOf(ByteString key) {
        String text = key.substring(0, Math.min(key.size(), TEXT_LENGTH_MAX)).toStringUtf8();
        Matcher prefix = PREFIX.matcher(text);
        return prefix.lookingAt() && !prefix.group().isEmpty() ? prefix.group() : text;
    }

    /** Counts a request, and returns whether it is to be a sample. */
    public boolean countRequest() {
        requestCount++;
        return requestCount <= LEAD_MAX || requestCount % SAMPLE_INTERVAL == 0;
    }

    /** @param key empty for a request without one, which has no vote */
    public void addSample(String user, ByteString key) {
        UserAndPrefix sample =
                new UserAndPrefix(user.substring(0, Math.min(user.length(), TEXT_LENGTH_MAX)), prefixOf(key));
        if (lead == 0) {
            usual = sample;
        }
        if (!key.isEmpty()) {
            lead = sample.equals(usual) ? Math.min(LEAD_MAX, lead + 1) : lead - 1;
        }
    }

    public UserAndPrefix get() {
        return usual;
    }
}
