package dev.binnacle.faults;

import com.google.errorprone.annotations.Immutable;
import java.util.List;

/**
 * Mutants that a campaign with real processes must find, each within its time limit. A mutant is a change of one
 * production source file. The changed file is compiled on its own, and its classes precede the member's jar in the
 * class path; production code has no switch for mutants. The simulation has a longer list for the Raft core and the
 * store, which contains some of these, but none outside of them.
 */
enum ProcessMutant {
    DIRTY_READ(
            "a linearizable read is served from local state",
            new SourceEdit(
                    "raft/core/LeaderReads", "if (confirmedRound < pendingRound) {", "if (confirmedRound < 0) {"),
            new DetectionScenario(1, "workloads register cas", "every 3s..4s one of partition isolate leader for 2s")),
    READ_CONFIRMED_BY_EARLIER_ROUND(
            "a read is confirmed by a response to an earlier round",
            new SourceEdit("raft/core/LeaderReads", "pendingRound = ++newestRound;", "pendingRound = newestRound;"),
            new DetectionScenario(3, "workloads register cas", "every 3s..4s one of partition isolate leader for 2s")),
    LEADER_COMMITS_ALONE(
            "the leader acknowledges a write before a majority has stored it",
            new SourceEdit(
                    "raft/core/Leader",
                    "return Quorum.reachedByMajority(voterPositions, voterCount);",
                    "return byMatchIndex"
                            + " ? log.durableIndex() : Quorum.reachedByMajority(voterPositions, voterCount);"),
            new DetectionScenario(
                    10,
                    "workloads register set",
                    "every 3s..4s one of kill leader for 500ms | partition isolate leader for 2s")),
    MAJORITY_ONE_SHORT(
            "half of the members count as a majority",
            new SourceEdit(
                    "raft/quorum/Quorum", "return voterCount / 2 + 1;", "return Math.max(1, (voterCount + 1) / 2);"),
            new DetectionScenario(
                    2, "nodes 4", "workloads register set", "every 4s..5s one of partition halves for 3s")),
    WRITES_NOT_FORCED(
            "the log is not synced",
            new SourceEdit("wal/log/SegmentedLog", "        segments.force();\n", "        segments.flush();\n"),
            new DetectionScenario(2, "workloads register set", "every 4s..5s one of power-cut all for 500ms")),
    VOTE_NOT_WRITTEN(
            "term and vote are not persisted",
            new SourceEdit(
                    "wal/log/SegmentedLog",
                    "        voteBuffer.putLong(0, hardState.votedFor());\n",
                    "        voteBuffer.putLong(0, 0);\n",
                    "        header.term = hardState.term();\n",
                    "        header.term = 0;\n"),
            new DetectionScenario(
                    2, "workloads register set", "every 2s..3s one of kill all for 100ms | kill majority for 100ms")),
    FORCED_WHEN_THE_NEXT_COMES(
            "a write is acknowledged before it is synced",
            new SourceEdit(
                    "node/log/WalAgent",
                    "            log.force();\n",
                    "",
                    "log.append(hardState, persist.entries());",
                    "if (!persist.entries().isEmpty()) { log.force(); } log.append(hardState, persist.entries());"),
            // A write between the cuts of two disks would sync the one before it.
            new DetectionScenario(5, "rate 10", "workloads set", "every 4s..5s one of power-cut all for 500ms")),
    CHECKSUM_NOT_CHECKED(
            "checksums are not checked",
            new SourceEdit(
                    "wal/format/RecordCodec",
                    "return storedCrc == crc(bytes, offset, bytes, offset + HEADER_BYTES, payloadBytes(bytes, offset))",
                    "return storedCrc == storedCrc"),
            new DetectionScenario(10, "workloads register set", "every 3s..4s one of flip-bit n2 for 500ms")
                    .withFlags("--backend-batch-interval=2s")),
    DISK_FAILURE_IGNORED(
            "errors of a full or failed disk are ignored",
            new SourceEdit("wal/log/SegmentedLog", """
                                            write(hardState);
                                        }
                                    } catch (IOException | RuntimeException | InternalError e) {
                                        throw fail(e);
                            """, """
                                            write(hardState);
                                        }
                                    } catch (IOException | RuntimeException | InternalError e) {
                                        isForced = true;
                            """, """
                                        forceActive();
                                    } catch (IOException | RuntimeException | InternalError e) {
                                        throw fail(e);
                            """, """
                                        forceActive();
                                    } catch (IOException | RuntimeException | InternalError e) {
                                        isForced = true;
                            """),
            new DetectionScenario(
                    10,
                    "workloads register set",
                    "every 4s..5s one of fail-disk all for 1s | fill-disk all for 1s | fail-disk majority for 1s")),
    FORWARDED_TWICE(
            "a forwarded command is applied twice",
            new SourceEdit(
                    "raft/core/PassiveRole",
                    "            from = to;\n",
                    "            node.send(new Message.ForwardedProposals(headerToLeader(), "
                            + "List.copyOf(payloads.subList(from, to))));\n            from = to;\n"),
            new DetectionScenario(
                    2,
                    "workloads register append",
                    "every 4s..5s one of reset one for 500ms | delay 80ms+-60ms one for 1s")),
    VIEW_SHARES_THE_TREE(
            "readers see a partially applied transaction",
            new SourceEdit(
                    "store/mvcc/KeySpace",
                    "new KeyReader(state.tree.copy(), backend,",
                    "new KeyReader(state.tree, backend,"),
            // A read must fall between the application of a batch and its view.
            new DetectionScenario(10, "rate 1500", "workloads txn")),
    WATCH_DROPS_AFTER_CATCHING_UP(
            "a watch misses the first revision after catching up",
            new SourceEdit(
                    "store/watch/WatchHub",
                    "        watcher.nextRevision = end + 1;\n",
                    "        watcher.nextRevision = end + 2;\n"),
            new DetectionScenario(2, "workloads register txn watch", "every 4s..5s one of transfer")),
    WATCH_REPEATS_END_OF_SLICE(
            "a watch that catches up in slices repeats the last revision of each",
            new SourceEdit(
                    "store/watch/WatchHub",
                    "long end = slice.isLimitReached ? slice.main : through;",
                    "long end = slice.isLimitReached ? slice.main - 1 : through;"),
            new DetectionScenario(2, "workloads register txn watch", "every 4s..5s one of transfer")),
    WATCH_SPLITS_A_REVISION(
            "a watch that catches up loses the second half of a revision",
            new SourceEdit(
                    "store/watch/WatchHub",
                    "            if (recordMain != main) {\n",
                    "            if (recordMain != main || revisions == REVISIONS_PER_BATCH_MAX) {\n"),
            // The last watch must read more than one batch, also on a slow machine.
            new DetectionScenario(10, "run 30s", "workloads txn watch", "rate 300")),
    PROGRESS_ONE_TOO_FAR(
            "a progress notification precedes the events",
            new SourceEdit(
                    "store/watch/StreamState",
                    "new WatchResponse.Progress(NO_WATCH, hub.publishedRevision())",
                    "new WatchResponse.Progress(NO_WATCH, hub.publishedRevision() + 1)"),
            new DetectionScenario(2, "workloads register txn watch-progress", "every 4s..5s one of transfer")),
    NO_TOMBSTONE_AT_COMPACTION(
            "a compaction removes a deletion at its own revision",
            new SourceEdit(
                    "store/mvcc/KeyHistory",
                    "if (isDeleteAt(first) && mainOf(first) < revision) {",
                    "if (isDeleteAt(first) && mainOf(first) <= revision) {"),
            new DetectionScenario(5, "workloads register tombstone", "every 4s..5s one of kill all for 300ms")),
    COMPACTION_FORGOTTEN_AT_RESTART(
            "an unfinished compaction is lost at a restart",
            new SourceEdit(
                    "store/mvcc/KeySpace",
                    "state.compactRevision = Math.max(finishedCompactRevision, scheduled);",
                    "state.compactRevision = finishedCompactRevision;"),
            new DetectionScenario(10, "run 22s", "workloads txn register compaction", "at 6s kill all for 100ms")
                    .withFlags("--compaction-batch-limit=10 --compaction-sleep-interval=500ms")),
    LEASES_NOT_REFRESHED_BY_NEW_LEADER(
            "a new leader lets all leases expire at once",
            new SourceEdit(
                    "store/lease/LeaseClock",
                    "long deadlineMs = nowMs + remaining * MS_PER_SECOND + extendMs;",
                    "long deadlineMs = nowMs + extendMs;"),
            new DetectionScenario(3, "workloads lease register", "every 3s..4s one of transfer")),
    LEASE_NOT_RENEWED(
            "a lease expires although it is kept alive",
            new SourceEdit(
                    "store/lease/LeaseClock",
                    "        replace(new LeaseDeadline(leaseId, deadline.ttlSeconds, deadlineMs, deadlineMs));\n",
                    ""),
            new DetectionScenario(3, "workloads lease register", "every 4s..5s one of pause leader for 500ms")),
    REVOKED_LEASE_COMES_BACK(
            "a revoked lease exists again after a restart",
            new SourceEdit(
                    "store/mvcc/ReplicatedLeases",
                    "        backend.delete(Table.LEASE, EtcdRecordCodec.leaseKey(leaseId));\n",
                    ""),
            new DetectionScenario(10, "workloads lease register", "every 4s..5s one of kill all for 300ms")),
    TWO_CHANGES_AT_ONCE(
            "two membership changes are in progress at the same time",
            new SourceEdit(
                    "raft/core/Leader",
                    "newestChangeIndex > log.applyingIndex() || !hasCommittedInTerm()",
                    "!hasCommittedInTerm()"),
            new DetectionScenario(
                            10,
                            "nodes 5",
                            "workloads register set",
                            "at 3s delay 500ms leader for 11s",
                            "at 6s shrink concurrently follower,follower for 9s",
                            "at 7200ms partition isolate leader,follower for 5s")
                    .withFlags("--strict-reconfig-check=false")),
    LEARNER_COUNTED(
            "the log of a learner counts towards the majority",
            new SourceEdit("raft/core/Leader", """
                                        if (peer.isVoter) {
                                            voterPositions[voterCount++] = byMatchIndex ? peer.matchIndex() : peer.ackedRound;
                            """, """
                                        if (peer.memberId != 0) {
                                            voterPositions[voterCount++] = byMatchIndex ? peer.matchIndex() : peer.ackedRound;
                            """),
            new DetectionScenario(
                            10,
                            "workloads register set",
                            "run 32s",
                            "at 1s learner for 36s",
                            "at 2s learner for 36s",
                            "at 20s partition isolate leader,n4,n5 for 2500ms",
                            "at 24s partition isolate leader,n4,n5 for 2500ms",
                            "at 28s partition isolate leader,n4,n5 for 2500ms")
                    .withFlags("--max-learners=2 --strict-reconfig-check=false")),
    SNAPSHOT_INSTALLED_WITH_GAPS(
            "an installed snapshot lacks records",
            new SourceEdit(
                    "backend/DatabaseBuilder",
                    "        commit.append(at, stored);\n",
                    "        if (at.main() % 50 != 49) {\n            commit.append(at, stored);\n        }\n"),
            new DetectionScenario(5, "workloads register set", "every 3s..4s one of grow for 2s | replace one")
                    .withFlags("--strict-reconfig-check=false")),
    QUEUE_LOSES_TASKS(
            "the queue of the store loses a task when it is long",
            new SourceEdit(
                    "node/runtime/TaskQueue",
                    "int handledCount = 0;",
                    "int handledCount = 0; if (count.get() > 2 && tasks.poll() != null) { count.decrementAndGet(); }"),
            new DetectionScenario(
                    10, "workloads register set txn", "rate 400", "every 2s..3s one of starve all for 1s")),
    TRANSACTION_IN_HASH_ORDER(
            "members apply the operations of a transaction in different orders",
            new SourceEdit(
                    "store/mvcc/WriteTxn",
                    "        for (TxnOp operation : branch.operations()) {\n",
                    "        for (TxnOp operation : new java.util.HashSet<>(branch.operations())) {\n"),
            new DetectionScenario(1, "workloads txn register")),
    OLD_TERM_COMMITTED_BY_COUNTING(
            "entries of an earlier term are committed by counting replicas",
            new SourceEdit(
                    "raft/core/Leader",
                    "if (majorityIndex <= log.commitIndex() || log.termAt(majorityIndex) != node.term()) {",
                    "if (majorityIndex <= log.commitIndex()) {"),
            // Figure 8 of Raft's paper. Three entries a second reach a follower, and clients bring more. So the second
            // leader needs seconds to send its first entry of its own, and so does the first when it returns.
            new DetectionScenario(
                            10,
                            "run 22s",
                            "rate 100",
                            "workloads register set cas append txn",
                            "at 1s delay 150ms all for 18s",
                            "at 2s partition isolate follower for 3s",
                            "at 5s partition isolate leader for 4s",
                            "at 9s partition isolate leader for 8s",
                            "at 17s partition isolate leader for 4s")
                    .withOneEntryInFlight()),
    BACKUP_NEEDS_A_COPY(
            "a backup needs disk space for a copy of the database",
            new SourceEdit("backend/Database", "return new ReadSnapshot(files, copies::isClosed);", """
                    if (directory.path().toFile().getUsableSpace() < state.usedBytes()) {
                        throw new java.io.UncheckedIOException(new IOException("No space left on device"));
                    }
                    return new ReadSnapshot(files, copies::isClosed);
                    """),
            new DetectionScenario(2, "workloads register", "at 2s small-disk all")),
    FAILED_SNAPSHOT_NOT_REPORTED(
            "a follower that could not store a snapshot waits forever",
            new SourceEdit(
                    "node/snapshot/SnapshotWorker",
                    "report(store(chunk));",
                    "if (store(chunk) instanceof Input.SnapshotChunkStored stored) { report(stored); }"),
            new DetectionScenario(4, "workloads register", "at 2s small-disk all")),
    LOG_LIMITED_BY_COUNT(
            "the log in memory is limited by entries, not by bytes",
            new SourceEdit(
                    "config/MemoryLimits",
                    "4 * unitBytes,\n                2 * unitBytes,",
                    "4 * unitBytes, 1L << 40,"),
            new DetectionScenario(3, "workloads register", "rate 50", "at 2s small-heap one")
                    .withFlags("--snapshot-count=10000")),
    WATCH_QUEUE_LIMITED_BY_COUNT(
            "the responses for a watch client are limited by number, not by bytes",
            new SourceEdit("etcd/watch/WatchResponseQueue", "? events.sizeBytes() : 0;", "? 0 : 0;"),
            new DetectionScenario(3, "workloads register", "rate 50", "at 2s suspend-clients follower for 10s")),
    LOG_LIMITED_BY_OWN_FLAG(
            "a member ends at an entry above its own --max-request-bytes",
            new SourceEdit("node/log/WalAgent", "log.append(hardState, persist.entries());", """
                    if (persist.entries().toList().stream().anyMatch(entry -> entry.payload().length > 1_600_000)
                            && !System.getProperty("sun.java.command").contains("--max-request-bytes")) {
                        throw new IllegalArgumentException("the entry is too large");
                    }
                    log.append(hardState, persist.entries());
                    """),
            new DetectionScenario(3, "workloads register", "at 2s other-flags one")),
    LEADER_STOPS_WITHOUT_TRANSFER(
            "SIGTERM ends a leader without a transfer of leadership",
            new SourceEdit(
                    "node/leadership/LeadershipRelease", "if (successor.isEmpty()) {", "if (!timeout.isZero()) {"),
            new DetectionScenario(2, "workloads register", "at 2s rolling-restart")),
    LEASE_CLOCK_FROM_OLD_VIEW(
            "a new leader starts no clock for the leases that it applied last",
            new SourceEdit(
                    "node/leases/LeaderLeases",
                    "public void published(View view, long appliedTerm) {",
                    "View last; public void published(View newest, long appliedTerm) {"
                            + " View view = last == null ? newest : last; last = newest;",
                    "@Override\n    View last;",
                    "View last;"),
            new DetectionScenario(4, "workloads register", "at 3s kill-during-grants all")),
    NEW_DATA_DIR_ACCEPTED(
            "a member with a wiped data dir votes as its former self",
            new SourceEdit(
                    "node/healing/PeerAdmission",
                    "        if (expected.id() != 0) {\n",
                    "        if (actual.generation() == 0) { return false; }\n        if (expected.id() != 0) {\n"),
            DetectionScenario.losingTheOnlyCopy("wipe data-dir")),
    MISSING_LOG_IGNORED(
            "a member whose log is gone goes on with a new one",
            new SourceEdit(
                    "datadir/Findings",
                    "case LABELLING, COMPLETE -> RecordState.IN_USE;",
                    "case LABELLING, COMPLETE -> RecordState.NEW;"),
            DetectionScenario.losingTheOnlyCopy("wipe log")),
    CUT_OFF_LOG_TAKEN_FOR_TORN_TAIL(
            "a log that was cut off is taken for one whose last write was interrupted",
            new SourceEdit(
                    "wal/log/LogRecovery",
                    "if (state.lastSequence < confirmed.sequence() || isCutOff(number, lastRecordEnd)) {",
                    "if (lastRecordEnd < 0) {"),
            DetectionScenario.losingTheOnlyCopy("truncate log")),
    DAMAGED_LOG_NOT_HEALED(
            "damage to a record of the log ends the member",
            new SourceEdit(
                    "datadir/DataLostException",
                    "failure instanceof LogDamagedException damaged",
                    "failure instanceof LogDamagedException damaged && failure.getMessage() == null"),
            new DetectionScenario(3, "run 8s", "workloads register", "at 5s flip-bit log follower for 200ms")),
    DAMAGED_DATABASE_NOT_HEALED(
            "damage to the database ends the member",
            new SourceEdit(
                    "datadir/DataLostException",
                    "failure instanceof DatabaseDamagedException damaged",
                    "failure instanceof DatabaseDamagedException damaged && failure.getMessage() == null"),
            new DetectionScenario(3, "run 10s", "workloads register", "at 7s truncate database follower for 200ms")),
    FILES_OF_OTHERS_SET_ASIDE(
            "healing moves every file in the directory of the log",
            new SourceEdit("datadir/disk/SetAsideFiles", "DataDir::isOfLog)", "file -> file.toFile().isFile())"),
            new DetectionScenario(3, "run 8s", "workloads register", "at 3s truncate log follower for 200ms")),
    WAITING_MEMBER_DOES_NOT_LOOK(
            "a member that waits does not notice that its log is back",
            new SourceEdit("node/Member", "        keepLooking(loss, lostId, files, reopenNs);\n", ""),
            new DetectionScenario(4, "run 14s", "workloads register", "at 3s unmount log majority for 10s")),
    HISTORIES_NOT_COMPARED(
            "a restored member forms a cluster with members that began empty",
            new SourceEdit(
                    "node/healing/PeerAdmission",
                    "if (peer.history() != record.history()) {",
                    "if (peer.history() == 2) {"),
            new DetectionScenario(10, "run 4s", "workloads register", "restore one")),
    WRONG_CHECKSUM_TAKEN_FOR_A_DISK_ERROR(
            "a block of the database with a wrong checksum ends the member",
            new SourceEdit("backend/FileInspection", "codeOf(failure) == Status.Code.Corruption || ", ""),
            new DetectionScenario(
                    10, "run 10s", "workloads register set", "at 7s flip-bit database follower for 200ms")),
    MISSING_DATABASE_NOT_HEALED(
            "a member whose database is gone does not get a new one",
            new SourceEdit(
                    "datadir/StorageOpener", "if (appliedIndex < log.snapshot().index()) {", "if (appliedIndex < 0) {"),
            // A member that has healed has a log that begins after a snapshot; a whole log would fill a new database.
            new DetectionScenario(
                            3,
                            "run 16s",
                            "workloads register",
                            "at 4s wipe data-dir n2 for 200ms",
                            "at 13s wipe database n2 for 200ms")
                    .withFlags("--snapshot-count=50")),
    HANGING_LEADER_KEEPS_LEADING(
            "a leader whose disk hangs does not hand over",
            new SourceEdit(
                    "node/consensus/agent/DiskStallDetector",
                    "if (!(isLogBehind() || isStoreStuck) || !state.isLeader()) {",
                    "if (electionTicks > 0) {"),
            new DetectionScenario(2, "workloads register lease", "at 5s freeze-disk leader for 8s")),
    SLOW_WRITE_TAKEN_FOR_FAILED(
            "a member ends when a write to its log takes long",
            new SourceEdit("node/log/WalAgent", "metrics.recordAppend(startNs);", """
                    if (persist.persistId() > 100 && System.nanoTime() - startNs > 120_000_000) {
                        throw new IllegalStateException("the disk has failed");
                    }
                    """),
            new DetectionScenario(2, "run 10s", "workloads register", "at 4s slow-disk follower for 4s"));

    /** A description for the results table. */
    final String description;

    final SourceEdit edit;
    final DetectionScenario detection;

    ProcessMutant(String description, SourceEdit edit, DetectionScenario detection) {
        this.description = description;
        this.edit = edit;
        this.detection = detection;
    }

    /** The mutant's change, and the change of limits that its scenario needs. */
    List<SourceEdit> edits() {
        return detection.hasOneEntryInFlight() ? List.of(edit, DetectionScenario.ONE_ENTRY_IN_FLIGHT) : List.of(edit);
    }

    /**
     * A change of one source file.
     *
     * @param file the path below {@code dev/binnacle} without its extension; its first directory is the name of the
     *     module
     * @param original must occur exactly once
     * @param otherOriginal a second text to replace, which must occur exactly once after the first change; empty
     *     for none
     */
    @Immutable
    record SourceEdit(String file, String original, String replacement, String otherOriginal, String otherReplacement) {
        SourceEdit(String file, String original, String replacement) {
            this(file, original, replacement, "", "");
        }

        /** The path of the file in a checkout. */
        String path() {
            return "impl/" + file.substring(0, file.indexOf('/')) + "/src/main/java/dev/binnacle/" + file + ".java";
        }

        /**
         * @throws IllegalStateException if the text does not occur exactly once, so that no search runs without the
         * mutant
         */
        String applyTo(String source) {
            String changed = replaceOnce(source, original, replacement);
            return otherOriginal.isEmpty() ? changed : replaceOnce(changed, otherOriginal, otherReplacement);
        }

        private String replaceOnce(String source, String from, String to) {
            int at = source.indexOf(from);
            if (at < 0 || source.indexOf(from, at + 1) >= 0) {
                throw new IllegalStateException(file + " must contain exactly once: " + from);
            }
            return source.substring(0, at) + to + source.substring(at + from.length());
        }
    }

    /**
     * The scenario that reveals the mutant.
     *
     * @param flags additional flags for every member, separated by spaces; may be empty
     * @param hasOneEntryInFlight whether the leader waits for the reply to each entry before it sends the next, which
     *     is slow but correct
     * @param minutes the time limit for the search; 10 if a run reveals the mutant only by chance
     */
    @Immutable
    record DetectionScenario(String flags, boolean hasOneEntryInFlight, int minutes, String scenario) {
        static final SourceEdit ONE_ENTRY_IN_FLIGHT =
                new SourceEdit("raft/RaftConfig", "new Limits(1 << 20, 256,", "new Limits(1, 1,");

        DetectionScenario(int minutes, String... lines) {
            this("", false, minutes, String.join("\n", lines));
        }

        /** Only n1 and n2 get the writes. Then n2 loses its copy, and runs with n3 while n1 is down. */
        static DetectionScenario losingTheOnlyCopy(String damage) {
            return new DetectionScenario(
                    4,
                    "run 30s",
                    "workloads register set",
                    "at 1s kill n3 for 13s",
                    "at 5s kill n1 for 23s",
                    "at 5s " + damage + " n2 for 1s");
        }

        DetectionScenario withFlags(String moreFlags) {
            return new DetectionScenario(moreFlags, hasOneEntryInFlight, minutes, scenario);
        }

        DetectionScenario withOneEntryInFlight() {
            return new DetectionScenario(flags, true, minutes, scenario);
        }
    }
}
