package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.gson.JsonObject;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.binnacle.inspect.source.StoredRecord.Slice;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;

/** The time of a version of an object, from its metadata. */
public final class LastWrite {
    private static final int TIME_CHARS = "2026-01-01T00:00:00Z".length();
    private static final int ENVELOPE_BYTES = 4;
    private static final int CREATION_TIME = 8;
    private static final int MANAGED_FIELDS = 17;
    private static final int MANAGED_FIELDS_TIME = 4;

    private LastWrite() {}

    /**
     * The latest time in the metadata of a stored object, in seconds since 1970; 0 if there is none. Reads only what it
     * needs, because it is called for every record of a database.
     */
    public static long epochSeconds(Slice slice) {
        byte[] value = slice.bytes();
        int offset = slice.offset();
        int sizeBytes = slice.sizeBytes();
        if (sizeBytes < ENVELOPE_BYTES) {
            return 0;
        }
        if (value[offset] == '{') {
            return latestInJson(value, offset, sizeBytes);
        }
        if (value[offset] == CborValue.PREFIX[0] || isYaml(slice)) {
            return latestInDecoded(Arrays.copyOfRange(value, offset, offset + sizeBytes));
        }
        boolean isProtobuf =
                value[offset] == 'k' && value[offset + 1] == '8' && value[offset + 2] == 's' && value[offset + 3] == 0;
        if (!isProtobuf) {
            return 0;
        }
        try {
            CodedInputStream in =
                    CodedInputStream.newInstance(value, offset + ENVELOPE_BYTES, sizeBytes - ENVELOPE_BYTES);
            return enter(in, 2) && enter(in, 1) ? latestInMetadata(in) : 0;
        } catch (IOException e) {
            return 0; // it only starts like an object
        }
    }

    private static boolean isYaml(Slice slice) {
        int end = slice.offset() + Math.min(slice.sizeBytes(), StoredValue.YAML_PREFIX.length);
        return Arrays.equals(
                slice.bytes(), slice.offset(), end, StoredValue.YAML_PREFIX, 0, StoredValue.YAML_PREFIX.length);
    }

    private static long latestInDecoded(byte[] value) {
        JsonObject metadata = JsonFields.child(
                StoredValue.of(new byte[0], value, EncryptionKeys.NONE).content(), "metadata");
        return JsonFields.children(metadata, "managedFields").stream()
                .mapToLong(entry -> parse(JsonFields.text(entry, "time"), 0))
                .reduce(parse(JsonFields.text(metadata, "creationTimestamp"), 0), Math::max);
    }

    /** Moves into the message in field {@code number}, and limits the stream to it. */
    private static boolean enter(CodedInputStream in, int number) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == number) {
                in.pushLimit(in.readRawVarint32());
                return true;
            }
            in.skipField(tag);
        }
        return false;
    }

    private static long latestInMetadata(CodedInputStream in) throws IOException {
        long latest = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field != CREATION_TIME && field != MANAGED_FIELDS) {
                in.skipField(tag);
                continue;
            }
            int limit = in.pushLimit(in.readRawVarint32());
            if (field == CREATION_TIME || enter(in, MANAGED_FIELDS_TIME)) {
                latest = Math.max(latest, seconds(in));
            }
            in.skipRawBytes(in.getBytesUntilLimit());
            in.popLimit(limit);
        }
        return latest;
    }

    private static long seconds(CodedInputStream time) throws IOException {
        return !time.isAtEnd() && WireFormat.getTagFieldNumber(time.readTag()) == 1 ? time.readInt64() : 0;
    }

    private static long latestInJson(byte[] value, int offset, int sizeBytes) {
        String text = new String(value, offset, sizeBytes, ISO_8859_1);
        long latest = 0;
        for (String name : new String[] {"\"creationTimestamp\":\"", "\"time\":\""}) {
            int from = name.startsWith("\"time") ? text.indexOf("\"managedFields\"") : 0;
            for (int at = from < 0 ? -1 : text.indexOf(name, from); at >= 0; at = text.indexOf(name, at + 1)) {
                int start = at + name.length();
                latest = Math.max(latest, parse(text, start));
            }
        }
        return latest;
    }

    private static long parse(String text, int start) {
        if (start + TIME_CHARS > text.length()) {
            return 0;
        }
        try {
            return Instant.parse(text.substring(start, start + TIME_CHARS)).getEpochSecond();
        } catch (DateTimeException e) {
            return 0; // a field of the same name with other contents
        }
    }
}
