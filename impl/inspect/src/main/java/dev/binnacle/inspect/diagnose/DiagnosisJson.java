package dev.binnacle.inspect.diagnose;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.binnacle.diagnosis.ClusterFinding;
import dev.binnacle.diagnosis.Diagnosis;
import dev.binnacle.diagnosis.Diagnosis.MemberSummary;
import dev.binnacle.inspect.diagnose.PrefixCounter.BusiestPrefixes;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A diagnosis for programs. The manual lists the fields. */
final class DiagnosisJson {
    private static final Gson GSON = new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .serializeNulls()
            .create();

    private DiagnosisJson() {}

    static String of(Diagnosis diagnosis, @Nullable BusiestPrefixes prefixes) {
        JsonObject json = new JsonObject();
        json.addProperty("health", word(diagnosis.health()));
        json.add(
                "members",
                GSON.toJsonTree(
                        diagnosis.members().stream().map(DiagnosisJson::of).toList()));
        json.add(
                "findings",
                GSON.toJsonTree(
                        diagnosis.findings().stream().map(DiagnosisJson::of).toList()));
        json.add("notSeen", GSON.toJsonTree(diagnosis.notSeen()));
        json.addProperty("survivor", diagnosis.survivorId().isEmpty() ? null : diagnosis.survivorId());
        if (prefixes != null) {
            json.add("prefixes", GSON.toJsonTree(prefixes));
        }
        return GSON.toJson(json);
    }

    private static JsonObject of(MemberSummary member) {
        JsonObject json = new JsonObject();
        json.addProperty("id", member.id());
        json.addProperty("name", member.name());
        json.addProperty("endpoint", member.endpoint());
        json.addProperty("state", member.role());
        json.addProperty("release", member.release());
        json.addProperty("lastTerm", whole(member.lastTerm()));
        json.addProperty("lastIndex", whole(member.lastIndex()));
        json.addProperty("behind", whole(member.behindCount()));
        json.addProperty("syncSeconds", Double.isFinite(member.syncSeconds()) ? member.syncSeconds() : null);
        json.addProperty("databaseBytes", whole(member.databaseBytes()));
        return json;
    }

    private static JsonObject of(ClusterFinding finding) {
        JsonArray links = new JsonArray();
        finding.links().forEach(link -> links.add(GSON.toJsonTree(List.of(link.one(), link.other()))));
        JsonObject json = new JsonObject();
        json.addProperty("code", finding.kind().code());
        json.addProperty("severity", word(finding.severity()));
        json.addProperty("title", finding.title());
        json.add("members", GSON.toJsonTree(finding.members()));
        json.add("links", links);
        json.add("evidence", GSON.toJsonTree(finding.evidence()));
        json.addProperty("advice", finding.advice());
        json.addProperty("command", finding.command());
        return json;
    }

    private static @Nullable Long whole(double value) {
        return Double.isNaN(value) ? null : (long) value;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
