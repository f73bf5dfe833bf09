package dev.binnacle.simulation.mutant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The table of detection methods for each mutant, in {@code mutants.csv}. {@link MutantBenchmark} writes it. */
final class MutantTable {
    static final String FILE = "mutants.csv";
    static final String HEADER =
            "mutant,class,simulation_property,simulation_clusters,simulation_seconds,simulation_seed,"
                    + "trace_seed,trace_line,exploration_property,spec_mutant";

    /** Not detected. */
    static final String NONE = "-";

    /** A mutant counts as detected by simulation if that takes at most this many clusters. */
    static final int CLUSTER_COUNT_MAX = 150;

    /** The bounds that exploration uses, from small to large. It cannot reach bugs that need long schedules. */
    static final List<String> EXPLORATION_BOUNDS = List.of(
            "members=2 terms=1 proposals=1 reads=0 crashes=0 messages=6 pre-vote=no",
            "members=2 terms=2 proposals=1 reads=1 crashes=1 messages=7 pre-vote=no",
            "members=3 terms=1 proposals=0 reads=0 crashes=1 messages=5 pre-vote=no",
            "members=3 terms=1 proposals=0 reads=0 crashes=0 messages=7 pre-vote=yes",
            "members=3 terms=2 proposals=1 reads=1 crashes=0 messages=9 pre-vote=no");

    /** Number of trace lines to check against the specification: most of a run. */
    static final int TRACE_LINE_COUNT_MAX = 4_000;

    /** Limit of states for each of the bounds. */
    static final int STATE_COUNT_MAX = 8_000;

    /** The equivalent mutants of the specification. TLC ({@code spec/TABLES.md}) or the proof detects each of them. */
    static final Map<CodeMutant, String> SPEC_MUTANTS = Map.ofEntries(
            Map.entry(CodeMutant.VOTE_NOT_PERSISTED, "vote-counted-before-durable"),
            Map.entry(CodeMutant.VOTES_REQUESTED_BEFORE_PERSISTED, "vote-not-persisted"),
            Map.entry(CodeMutant.FOLLOWER_ACKNOWLEDGES_BEFORE_PERSISTED, "ack-before-sync"),
            Map.entry(CodeMutant.LEADER_COUNTS_ITS_UNPERSISTED_ENTRY, "leader-counts-unsynced"),
            Map.entry(CodeMutant.APPLIES_BEFORE_TERM_PERSISTED, "commit-saved-before-its-term"),
            Map.entry(CodeMutant.SNAPSHOT_RESTORED_BEFORE_TERM_PERSISTED, "snapshot-before-its-term"),
            Map.entry(CodeMutant.MATCHING_ENTRIES_TRUNCATED, "matching-entries-truncated"),
            Map.entry(CodeMutant.VOTE_FOR_SHORTER_LOG, "no-up-to-date-check"),
            Map.entry(CodeMutant.VOTE_BY_LENGTH_ONLY, "longer-log-of-an-older-term"),
            Map.entry(CodeMutant.PREVIOUS_TERM_NOT_CHECKED, "previous-entry-unchecked"),
            Map.entry(CodeMutant.COMMIT_BEYOND_MATCHING_ENTRIES, "commit-past-match"),
            Map.entry(CodeMutant.PRE_VOTE_COUNTED_AS_VOTE, "pre-votes-count"),
            Map.entry(CodeMutant.READ_WITHOUT_MAJORITY, "read-without-quorum"),
            Map.entry(CodeMutant.READ_CONFIRMED_BY_EARLIER_ROUND, "read-confirmed-by-earlier-round"),
            Map.entry(CodeMutant.READ_BEFORE_OWN_TERM_COMMIT, "read-before-own-commit"),
            Map.entry(CodeMutant.LEARNER_COUNTED, "learner-counted"),
            Map.entry(CodeMutant.TWO_CHANGES_AT_ONCE, "two-changes-at-once"),
            Map.entry(CodeMutant.CAMPAIGN_WITH_UNAPPLIED_CHANGE, "campaign-with-unapplied-change"),
            Map.entry(CodeMutant.REMOVED_LEADER_COUNTS_ITSELF, "removed-leader-counts-itself"),
            Map.entry(CodeMutant.OLD_TERM_COMMITTED_BY_COUNTING, "old-term-committed-by-counting"),
            Map.entry(CodeMutant.COMPACTION_DROPS_VISIBLE_VERSION, "compaction-takes-the-visible-version"),
            Map.entry(CodeMutant.VERSION_SURVIVES_DELETE, "version-survives-deletion"),
            Map.entry(CodeMutant.WATCH_EVENT_SENT_TWICE, "watch-repeats"),
            Map.entry(CodeMutant.WATCH_SKIPS_EVENT_OF_FULL_BATCH, "watch-synced-too-early"),
            Map.entry(CodeMutant.WATCH_SPLITS_A_REVISION, "watch-splits-a-revision"),
            Map.entry(CodeMutant.COMPACTED_WATCH_NOT_CANCELED, "watch-skips-compacted"),
            Map.entry(CodeMutant.PROGRESS_SENT_TOO_EARLY, "progress-before-events"),
            Map.entry(CodeMutant.LEASES_NOT_REFRESHED_BY_NEW_LEADER, "lease-not-extended-by-new-leader"),
            Map.entry(CodeMutant.LEASE_RENEWED_BY_OLD_LEADERSHIP_PROOF, "lease-confirmation-of-an-earlier-term"),
            Map.entry(CodeMutant.COMMIT_BEFORE_ITS_ENTRIES, "commit-before-its-entries"),
            Map.entry(CodeMutant.VOTE_NOT_WRITTEN, "vote-not-persisted"));

    /** For the mutants that the simulation does not find in time: a test that fails with them, as class and method. */
    static final Map<CodeMutant, String> OWN_TESTS = Map.ofEntries(
            Map.entry(
                    CodeMutant.OLD_RECORDS_VALID_IN_REUSED_FILE,
                    "simulation.machine.ModelledLogTest#a_torn_write_into_a_reused_file_brings_no_old_record_back"),
            Map.entry(
                    CodeMutant.SNAPSHOT_RESTORED_BEFORE_TERM_PERSISTED,
                    "raft.core.SnapshotPaperTest#a_snapshot_is_restored_when_the_term_of_its_leader_is_durable"),
            Map.entry(
                    CodeMutant.VOTE_BY_LENGTH_ONLY,
                    "raft.core.ElectionPaperTest#only_a_candidate_with_an_up_to_date_log_gets_the_vote"),
            Map.entry(
                    CodeMutant.CAMPAIGN_WITH_UNAPPLIED_CHANGE,
                    "raft.core.MembershipPaperTest#no_member_campaigns_with_a_configuration_known_to_be_outdated"),
            Map.entry(
                    CodeMutant.REMOVED_LEADER_COUNTS_ITSELF,
                    "raft.core.MembershipPaperTest#a_removed_leader_does_not_count_its_own_copy_of_an_entry"),
            Map.entry(
                    CodeMutant.OLD_TERM_COMMITTED_BY_COUNTING,
                    "raft.core.ReplicationPaperTest#an_entry_of_an_older_term_is_committed_only_with_one_of_the_current_term"),
            Map.entry(
                    CodeMutant.REMOVED_LEADER_LEAVES_AT_ONCE,
                    "raft.core.MembershipPaperTest#a_removed_leader_keeps_leading_until_the_others_know_of_its_removal"),
            Map.entry(
                    CodeMutant.VOTE_REPLY_WITHOUT_COMMIT_INDEX,
                    "raft.core.MembershipPaperTest#the_last_voter_learns_from_a_vote_reply_that_it_is_alone"),
            Map.entry(
                    CodeMutant.ENTRIES_SENT_BEFORE_A_CHANGE_IS_COMMITTED,
                    "raft.core.MembershipPaperTest#entries_after_a_change_are_sent_with_its_commit_index"),
            Map.entry(
                    CodeMutant.SNAPSHOT_OF_NO_ENTRY_SENT,
                    "raft.core.SnapshotPaperTest#a_leader_that_has_applied_nothing_sends_no_snapshot"),
            Map.entry(
                    CodeMutant.FAILED_RESTORE_NOT_ENDED,
                    "raft.core.SnapshotPaperTest#a_snapshot_whose_restore_has_failed_is_accepted_again"),
            Map.entry(
                    CodeMutant.DELETE_LEAVES_NO_TOMBSTONE_AT_COMPACTION,
                    "store.mvcc.KeySpaceTest#a_delete_at_the_compacted_revision_stays_until_the_next_compaction"),
            Map.entry(
                    CodeMutant.LEASE_RENEWED_BY_OLD_LEADERSHIP_PROOF,
                    "store.lease.LeaseClockTest#a_leadership_check_of_an_earlier_epoch_does_not_count"),
            Map.entry(
                    CodeMutant.WATCH_SKIPS_EVENT_OF_FULL_BATCH,
                    "store.watch.WatchHubTest#a_slow_client_does_not_block_others_and_misses_no_event"),
            Map.entry(
                    CodeMutant.WATCH_EVENT_SENT_TWICE,
                    "store.watch.WatchHubTest#a_client_that_falls_behind_gets_no_event_twice"),
            Map.entry(
                    CodeMutant.WATCH_SPLITS_A_REVISION,
                    "store.watch.WatchHubTest#a_watch_is_cancelled_if_the_events_of_one_delete_exceed_the_limit_of_a_response"),
            Map.entry(
                    CodeMutant.NEWEST_HASH_TAKEN_FROM_A_COMPACTION,
                    "store.mvcc.KeySpaceTest#the_hash_of_a_compaction_to_revision_0_is_not_that_of_the_newest"),
            Map.entry(
                    CodeMutant.SNAPSHOT_KEPT_FROM_OTHER_LEADER,
                    "raft.core.SnapshotPaperTest#a_snapshot_from_another_leader_restarts_the_transfer"),
            Map.entry(
                    CodeMutant.COMPACTION_FORGOTTEN_AT_RESTART,
                    "store.mvcc.KeySpaceTest#an_interrupted_compaction_resumes_after_a_restart"),
            Map.entry(
                    CodeMutant.HEARTBEAT_WAITS_BEHIND_ENTRIES,
                    "transport.netty.SlowLinkTest#a_heartbeat_overtakes_an_entry_in_a_form_that_no_follower_rejects"),
            Map.entry(
                    CodeMutant.FULL_DISK_IGNORED,
                    "simulation.machine.ModelledLogTest#an_append_that_does_not_fit_on_the_disk_fails"),
            Map.entry(
                    CodeMutant.COMMIT_BEFORE_ITS_ENTRIES,
                    "simulation.machine.ModelledLogTest#after_a_torn_batch_the_commit_index_has_its_entry"),
            Map.entry(
                    CodeMutant.LOG_AND_STATE_COMPARED_BY_INDEX_ONLY,
                    "simulation.machine.ModelledLogTest#a_log_that_conflicts_with_the_state_restarts_after_it"));

    private MutantTable() {}

    /** A detection: the violated property, the number of clusters and seconds, and a seed that triggers it. */
    record Detection(String property, long clusterCount, double seconds, long seed) {
        static final Detection NEVER = new Detection(NONE, 0, 0, 0);

        boolean isFound() {
            return !property.equals(NONE);
        }

        private String clusterText() {
            return isFound() ? Long.toString(clusterCount) : NONE;
        }
    }

    /** A seed whose trace the specification rejects, and the first rejected line. */
    record TraceRejection(long seed, int line) {
        static final TraceRejection NEVER = new TraceRejection(0, 0);

        boolean isFound() {
            return line > 0;
        }

        private String text() {
            return isFound() ? seed + "," + line : NONE + "," + NONE;
        }

        private static TraceRejection parse(String seed, String line) {
            return new TraceRejection(number(seed), (int) number(line));
        }
    }

    /** One row of the table. */
    record MutantRow(CodeMutant mutant, Detection bySimulation, TraceRejection byTrace, String exploredProperty) {

        boolean isDetected() {
            return bySimulation.isFound()
                    || byTrace.isFound()
                    || !exploredProperty.equals(NONE)
                    || OWN_TESTS.containsKey(mutant);
        }

        String line() {
            return String.join(
                    ",",
                    mutant.name(),
                    mutant.change().className().substring("dev.binnacle.".length()),
                    bySimulation.property(),
                    bySimulation.clusterText(),
                    bySimulation.isFound() ? String.format(Locale.ROOT, "%.1f", bySimulation.seconds()) : NONE,
                    bySimulation.isFound() ? Long.toString(bySimulation.seed()) : NONE,
                    byTrace.text(),
                    exploredProperty,
                    SPEC_MUTANTS.getOrDefault(mutant, NONE));
        }

        static MutantRow parse(String line) {
            String[] cells = line.split(",", -1);
            return new MutantRow(
                    CodeMutant.valueOf(cells[0]),
                    new Detection(cells[2], number(cells[3]), seconds(cells[4]), number(cells[5])),
                    TraceRejection.parse(cells[6], cells[7]),
                    cells[8]);
        }

        private static double seconds(String cell) {
            return cell.equals(NONE) ? 0 : Double.parseDouble(cell);
        }
    }

    private static long number(String cell) {
        return cell.equals(NONE) ? 0 : Long.parseLong(cell);
    }

    static MutantRow rowOf(CodeMutant mutant) {
        return rows().stream().filter(row -> row.mutant() == mutant).findFirst().orElseThrow();
    }

    static List<MutantRow> rows() {
        try (InputStream in = MutantTable.class.getResourceAsStream("/" + FILE)) {
            List<MutantRow> rows = new ArrayList<>();
            new String(in.readAllBytes(), UTF_8).lines().skip(1).forEach(line -> rows.add(MutantRow.parse(line)));
            return rows;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
