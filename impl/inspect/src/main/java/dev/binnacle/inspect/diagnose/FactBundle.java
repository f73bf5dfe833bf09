package dev.binnacle.inspect.diagnose;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.binnacle.diagnosis.ClientTrial;
import dev.binnacle.diagnosis.ClusterFacts;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.ListedMember;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.MetricSamples;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** All that the rules get, as a JSON file. It has names and URLs of members, and metrics: no keys, values or logins. */
record FactBundle(ClusterFacts before, ClusterFacts after) {
    private static final String FORMAT = "binnacle-diagnose";
    private static final int VERSION = 1;
    private static final long BYTES_MAX = 64 << 20;
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private record BundleJson(String format, int version, FactsJson before, FactsJson after) {}

    private record FactsJson(List<ListedMember> members, List<ReadingJson> readings) {
        static FactsJson of(ClusterFacts facts) {
            return new FactsJson(
                    facts.listed(),
                    facts.readings().stream()
                            .map(each -> new ReadingJson(
                                    each.endpoint(),
                                    each.timeMs(),
                                    each.contact(),
                                    each.failure(),
                                    each.samples().lines(),
                                    each.trial()))
                            .toList());
        }

        /** @throws NullPointerException if the file lacks a field */
        ClusterFacts facts() {
            return new ClusterFacts(
                    members.stream()
                            .map(each -> new ListedMember(
                                    Objects.requireNonNull(each.id()),
                                    Objects.requireNonNull(each.name()),
                                    List.copyOf(each.peerUrls()),
                                    List.copyOf(each.clientUrls()),
                                    each.isLearner()))
                            .toList(),
                    readings.stream().map(ReadingJson::reading).toList());
        }
    }

    /** @param trial null in the bundles of builds that made none */
    private record ReadingJson(
            String endpoint,
            long timeMs,
            Contact contact,
            String failure,
            List<String> metrics,
            @Nullable ClientTrial trial) {
        Reading reading() {
            return new Reading(
                    Objects.requireNonNull(endpoint),
                    timeMs,
                    Objects.requireNonNull(contact),
                    Objects.requireNonNull(failure),
                    MetricSamples.parse(String.join("\n", metrics)),
                    Objects.requireNonNullElse(trial, ClientTrial.NONE));
        }
    }

    void write(Path file) throws IOException {
        try {
            Files.writeString(
                    file,
                    GSON.toJson(new BundleJson(FORMAT, VERSION, FactsJson.of(before), FactsJson.of(after))) + "\n");
        } catch (FileSystemException e) {
            throw new IOException("cannot write the bundle " + file + ": check its folder and your permissions", e);
        }
    }

    static FactBundle read(Path file) throws IOException {
        String refusal = file + " is not a bundle of binnacle diagnose --bundle";
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("cannot read the bundle " + file + "; to ask a cluster, use --endpoints");
        } else if (Files.size(file) > BYTES_MAX) {
            throw new IOException(refusal);
        }
        try {
            BundleJson json = GSON.fromJson(Files.readString(file), BundleJson.class);
            if (json == null || !FORMAT.equals(json.format)) {
                throw new IOException(refusal);
            } else if (json.version != VERSION) {
                throw new IOException(file + " has version " + json.version
                        + " of the format; read it with the release that wrote it");
            }
            return new FactBundle(json.before.facts(), json.after.facts());
        } catch (CharacterCodingException | RuntimeException e) { // Gson wraps what a constructor throws
            throw new IOException(refusal + ", or it is damaged", e);
        }
    }
}
