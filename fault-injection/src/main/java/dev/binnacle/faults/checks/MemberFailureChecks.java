package dev.binnacle.faults.checks;

import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks that no member fails or ends, except where a fault of its own disk leaves it no choice. */
public final class MemberFailureChecks {
    private static final int LINE_LENGTH_MAX = 300;

    /** Signs of a bug, which no fault excuses. */
    private static final Pattern BUG = Pattern.compile("AssertionError|OutOf(Direct)?MemoryError|NullPointerException"
            + "|IndexOutOfBoundsException|ClassCastException|A fatal error has been detected");

    /** How a process says that it gives up. */
    private static final Pattern PANIC =
            Pattern.compile("^panic:|goroutine \\d+ \\[running\\]|\\bFATAL\\b|Exception in thread");

    private static final Pattern OWN_REMOVAL =
            Pattern.compile("(this member was|the member has been permanently) removed from the cluster");

    private static final Pattern FULL_LOG =
            Pattern.compile("stopping: cannot write \\S+/wal/.*No space left on device");

    private final List<FaultRecord> faultRecords;
    private final boolean promisesHealing;

    /** @param promisesHealing whether members must survive slow disks and damaged files, and not only working ones */
    public MemberFailureChecks(List<FaultRecord> faultRecords, boolean promisesHealing) {
        this.faultRecords = faultRecords;
        this.promisesHealing = promisesHealing;
    }

    private boolean mayGiveUp(String member) {
        return faultRecords.stream()
                .map(FaultRecord::affected)
                .filter(affected -> affected.targets().contains(member))
                .map(FaultRecord.AffectedTargets::fault)
                .anyMatch(promisesHealing ? FaultKinds::failsCalls : FaultKinds::affectsDisk);
    }

    /** Searches the file {@code MEMBER.log} of each member for failures. */
    public ValidatorResult logs(Path directory) throws IOException {
        List<Path> logs;
        try (var all = Files.list(directory)) {
            logs = all.filter(each -> each.toString().endsWith(".log")).sorted().toList();
        }
        List<String> violations = new ArrayList<>();
        List<String> excused = new ArrayList<>();
        for (Path log : logs) {
            String name = String.valueOf(log.getFileName());
            String text = read(log);
            firstMatch(text, BUG).ifPresent(line -> violations.add(name + ": " + line));
            List<String> panics = mayGiveUp(name.replace(".log", "")) ? excused : violations;
            firstMatch(text, PANIC).ifPresent(line -> panics.add(name + ": " + line));
        }
        if (violations.isEmpty() && !excused.isEmpty()) {
            String summary = "Only members whose own disk had a fault have given up, and none because of a bug.";
            return ValidatorResult.of("logs", RunVerdict.VALID, summary, logs.size())
                    .withEvidence(excused.stream().map(Evidence::of).toList());
        }
        return ValidatorResult.ofViolations("logs", "No log contains a failure.", logs.size(), violations);
    }

    /**
     * For a store whose logs we do not know. A word such as FATAL may be harmless there, so the lines that look like
     * failures are only listed. A store that does fail ends, or stops to serve, and other checks see that.
     */
    public ValidatorResult logsOfUnknownStore(Path directory) throws IOException {
        List<Evidence> lines = logs(directory).evidence();
        String summary = "The logs of a store file's commands are not judged."
                + (lines.isEmpty() ? "" : " These lines may be of interest:");
        return ValidatorResult.of("logs", RunVerdict.NOT_APPLICABLE, summary, 0).withEvidence(lines);
    }

    /** Whether a member has ended because another process had taken a port that the campaign chose for it. */
    public static boolean hasLostPort(Path log) throws IOException {
        return ManagedProcess.endOfLog(log).toLowerCase(Locale.ROOT).contains("address already in use");
    }

    /**
     * Checks that a member ends by itself only after a fault of its own disk, or after its removal.
     *
     * @param logsOfEnded the log of each member that ended without a signal from the harness
     */
    public ValidatorResult exits(int memberCount, Map<String, Path> logsOfEnded) throws IOException {
        List<String> violations = new ArrayList<>();
        for (Map.Entry<String, Path> ended : logsOfEnded.entrySet()) {
            String log = read(ended.getValue());
            if (!mayGiveUp(ended.getKey())
                    && !OWN_REMOVAL.matcher(log).find()
                    && !hasFilledSmallDisk(ended.getKey(), log)) {
                violations.add(ended.getKey() + " ended by itself; see "
                        + ended.getValue().getFileName() + "."
                        + firstMatch(log, BUG)
                                .or(() -> firstMatch(log, PANIC))
                                .map(line -> " It has the line: " + line)
                                .orElse(""));
            }
        }
        return ValidatorResult.ofViolations(
                "exits", "No member ended that could have continued.", memberCount, violations);
    }

    /** A small disk excuses only this one reason: a backup or a snapshot that does not fit must end no member. */
    private boolean hasFilledSmallDisk(String member, String log) {
        return FULL_LOG.matcher(log).find()
                && faultRecords.stream()
                        .map(FaultRecord::affected)
                        .anyMatch(affected -> affected.fault().startsWith("small-disk")
                                && affected.targets().contains(member));
    }

    private static Optional<String> firstMatch(String text, Pattern pattern) {
        return text.lines()
                .filter(line -> pattern.matcher(line).find())
                .findFirst()
                .map(line -> line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX)));
    }

    /** A killed process may leave half a character. */
    private static String read(Path log) throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }
}
