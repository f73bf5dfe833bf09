package dev.binnacle.faults.checks;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Leaves files of an operator beside the log and the database, and checks that no healing moves or deletes them. */
public final class OperatorFilesCheck {
    private static final List<String> FILES = List.of("member/wal/README.operator", "member/kv/README.operator");

    private final Map<Path, String> memberByFile = new TreeMap<>();

    /** The members must have started. */
    public void leaveFiles(CampaignCluster cluster) throws IOException {
        for (String member : cluster.members()) {
            for (String name : FILES) {
                Path file = cluster.volume(member).dataDirectory().resolve(name);
                Files.writeString(file, "of the operator", CREATE_NEW, WRITE, SYNC);
                memberByFile.put(file, member);
            }
        }
    }

    /** Members whose directories a fault has deleted are not judged. */
    public ValidatorResult check(List<FaultRecord> faultRecords) {
        List<String> wiped = faultRecords.stream()
                .map(FaultRecord::affected)
                .filter(affected -> affected.fault().startsWith("wipe"))
                .flatMap(affected -> affected.targets().stream())
                .toList();
        List<String> violations = new ArrayList<>();
        memberByFile.forEach((file, member) -> {
            if (!wiped.contains(member) && Files.notExists(file)) {
                violations.add(member + " has moved or deleted " + file + ", which it had not created.");
            }
        });
        long judgedCount = memberByFile.values().stream()
                .filter(member -> !wiped.contains(member))
                .count();
        if (judgedCount == 0) {
            return ValidatorResult.of(
                    "operator-files", RunVerdict.NOT_APPLICABLE, "Faults have wiped every member.", 0);
        }
        return ValidatorResult.ofViolations(
                "operator-files", "No member touched a file of the operator.", judgedCount, violations);
    }
}
