package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.Map;

/** The numbers of operations by outcome: successful, certainly without effect, unknown. */
public record OutcomeCounts(long ok, long fail, long info) {
    /** No operations. */
    public static final OutcomeCounts NONE = new OutcomeCounts(0, 0, 0);

    public OutcomeCounts plus(OutcomeCounts other) {
        return new OutcomeCounts(ok + other.ok, fail + other.fail, info + other.info);
    }

    public long total() {
        return ok + fail + info;
    }

    static OutcomeCounts read(JsonObjectReader fields) throws MalformedFileException {
        return new OutcomeCounts(fields.count("ok"), fields.count("fail"), fields.count("info"));
    }

    void write(Map<String, Object> json) {
        json.put("ok", ok);
        json.put("fail", fail);
        json.put("info", info);
    }
}
