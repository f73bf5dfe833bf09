package dev.binnacle.inspect;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dev.binnacle.backend.file.OutputFile;
import dev.binnacle.inspect.keys.Folder;
import dev.binnacle.inspect.keys.KeyIndex;
import dev.binnacle.inspect.keys.StateSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;

/**
 * A page in one file to browse the keys of a state. It contains no values. The data is compressed and encoded as
 * base64, and the script adds it only as text, so that no key can become markup.
 */
final class InspectPage {
    /** The largest keys, which the search finds. */
    private static final int SEARCHED_MAX = 20_000;

    private static final int TOP_MAX = 25;
    private static final int DEPTH_MAX = 8;
    private static final int FOLDERS_MAX = 200;
    /** Folders below this part of the whole are not listed. */
    private static final int SMALLEST_PART = 20_000;

    private InspectPage() {}

    static void write(StateSummary summary, Path file) throws IOException {
        KeyIndex keys = summary.keys();
        SummaryJson json = new SummaryJson(summary);
        JsonObject data =
                json.of(new Folder.Limits(DEPTH_MAX, FOLDERS_MAX, keys.storedBytes() / SMALLEST_PART), TOP_MAX);
        data.add("searched", json.keyList(keys.top(SEARCHED_MAX, keys::storedBytes)));
        data.addProperty("searchedOf", keys.count());
        String page = resource("page.html")
                .replace("/*STYLE*/", resource("page.css"))
                .replace("/*SCRIPT*/", resource("page.js"))
                .replace("DATA", compress(new Gson().toJson(data)));
        OutputFile.write(file, out -> out.write(page.getBytes(StandardCharsets.UTF_8)));
    }

    private static String compress(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static String resource(String name) {
        try (InputStream in = InspectPage.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing in the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
