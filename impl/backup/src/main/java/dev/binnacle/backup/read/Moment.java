package dev.binnacle.backup.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The state that a user asks for. */
public sealed interface Moment {
    /** The newest one. */
    record Newest() implements Moment {}

    /** The last one with this revision. */
    record AtRevision(long revision) implements Moment {}

    /** The last one that was reached by this time. */
    record AtTime(Instant time) implements Moment {}

    /** Exactly this one, however the backup grows. People pass it on as a token. */
    record AtPoint(String timeline, long index, long revision) implements Moment {
        private static final Pattern TOKEN =
                Pattern.compile("([0-9]{6}-[0-9a-f]{8}):([0-9]{1,18}):([0-9]{1,18}):[0-9a-f]{4}");

        public static AtPoint of(TimelineFolder folder, Point point) {
            return new AtPoint(folder.timeline().name(), point.index(), point.revision());
        }

        public static boolean isToken(String text) {
            return TOKEN.matcher(text.strip()).matches();
        }

        /** @throws IllegalArgumentException if the text is no token, or was mistyped */
        public static AtPoint parse(String text) {
            Matcher parts = TOKEN.matcher(text.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
            AtPoint point = parts.matches()
                    ? new AtPoint(parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)))
                    : null;
            if (point == null || !point.token().equals(parts.group())) {
                throw new IllegalArgumentException(
                        "'" + text + "' is no point of a backup, or is mistyped; copy it from"
                                + " the output of 'binnacle restore' or 'binnacle backup list'");
            }
            return point;
        }

        /** It ends with a checksum, because a mistyped number would select another state. */
        public String token() {
            String text = timeline + ":" + index + ":" + revision;
            CRC32C checksum = new CRC32C();
            checksum.update(text.getBytes(UTF_8));
            return String.format(Locale.ROOT, "%s:%04x", text, checksum.getValue() & 0xffff);
        }
    }
}
