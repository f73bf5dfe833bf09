package dev.binnacle.reports.run;

import dev.binnacle.reports.json.MalformedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * A line of {@code latency.hlog}: latencies in microseconds from the intended start.
 *
 * @param tag the operation; in a bench, {@code SYSTEM/CASE}
 */
public record LatencyHistogram(String tag, TimeInterval interval, Histogram histogram) {
    static final String HEADER = """
            #[Histogram log format version 1.3]
            #[Latencies in microseconds from intended start; start times in seconds since the run's start]
            "StartTimestamp","Interval_Length","Interval_Max","Interval_Compressed_Histogram"
            """;
    private static final Pattern LINE =
            Pattern.compile("Tag=([^,\\s]+),([0-9.]+),([0-9.]+),([0-9.]+),([A-Za-z0-9+/=]+)");

    public LatencyHistogram {
        if (!tag.matches("[^,\\s]+")) {
            throw new IllegalArgumentException("\"" + tag + "\" is not a valid tag: no commas or spaces");
        }
    }

    static List<LatencyHistogram> readAll(Path file) throws IOException, MalformedFileException {
        List<LatencyHistogram> latencies = new ArrayList<>();
        int number = 0;
        for (String line : Files.readAllLines(file)) {
            number++;
            if (!line.startsWith("#") && !line.startsWith("\"")) {
                latencies.add(read(file, number, line));
            }
        }
        return latencies;
    }

    private static LatencyHistogram read(Path file, int number, String line) throws MalformedFileException {
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            throw new MalformedFileException(
                    file, number, "expected Tag=NAME,start,length,max,histogram, found " + abridged(line));
        }
        try {
            double from = Double.parseDouble(matcher.group(2));
            double to = from + Double.parseDouble(matcher.group(3));
            ByteBuffer compressed = ByteBuffer.wrap(Base64.getDecoder().decode(matcher.group(5)));
            return new LatencyHistogram(
                    matcher.group(1),
                    new TimeInterval(Math.round(from * 1e9), Math.round(to * 1e9)),
                    Histogram.decodeFromCompressedByteBuffer(compressed, 0));
        } catch (IllegalArgumentException | DataFormatException | IndexOutOfBoundsException e) {
            throw new MalformedFileException(file, number, "the histogram is malformed: " + e.getMessage());
        }
    }

    private static String abridged(String line) {
        return line.length() > 40 ? line.substring(0, 40) + "…" : line;
    }

    String line() {
        ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        int length = histogram.encodeIntoCompressedByteBuffer(buffer);
        String encoded = Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
        return String.format(
                Locale.ROOT,
                "Tag=%s,%.3f,%.3f,%.3f,%s",
                tag,
                interval.fromNs() / 1e9,
                interval.seconds(),
                histogram.getMaxValue() / 1.0,
                encoded);
    }
}
