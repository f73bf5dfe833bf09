package dev.binnacle.simulation.mutant;

/**
 * A mutant: a bug made by changing the source of production code. The original text must occur in the file exactly
 * once, so that a mutant that no longer matches the code fails the build.
 */
enum CodeMutant {
    VOTE_NOT_PERSISTED(
            "raft/core/VoteHandler",
            "        pendingGrant = reply(node.headerTo(candidateId), true, false);",
            "        node.send(reply(node.headerTo(candidateId), true, false));"),
    VOTES_REQUESTED_BEFORE_PERSISTED(
            "raft/core/Candidate",
            "    void enter() {}",
            "    void enter() { requestVotes(node.term(), false, isTransfer); countVote(node.id(), true); }"),
    FOLLOWER_ACKNOWLEDGES_BEFORE_PERSISTED(
            "raft/core/PassiveRole",
            "return Math.min(matchedIndex, node.log().durableIndex());",
            "return matchedIndex;"),
    LEADER_COUNTS_ITS_UNPERSISTED_ENTRY(
            "raft/core/Leader",
            "byMatchIndex ? log.durableIndex() : reads.newestRound();",
            "byMatchIndex ? log.lastIndex() : reads.newestRound();"),
    APPLIES_BEFORE_PERSISTED("raft/log/RaftLog", "return Math.min(commitIndex, durableIndex);", "return commitIndex;"),
    APPLIES_BEFORE_TERM_PERSISTED("raft/core/RaftNode", " && isTermDurable() && !", " && !"),
    SNAPSHOT_RESTORED_BEFORE_TERM_PERSISTED(
            "raft/core/IncomingSnapshot", "} else if (node.isTermDurable()) {", "} else {"),
    MAJORITY_TOO_SMALL("raft/quorum/Quorum", "return voterCount / 2 + 1;", "return Math.max(1, (voterCount + 1) / 2);"),
    MATCHING_ENTRIES_TRUNCATED(
            "raft/core/PassiveRole",
            "entry.index() <= log.baseIndex() || log.matches(entry.index(), entry.term())",
            "entry.index() <= log.commitIndex()"),
    VOTE_FOR_SHORTER_LOG(
            "raft/core/VoteHandler",
            "canVoteFor(request) && node.log().isUpToDate(request.lastIndex(), request.lastTerm())",
            "canVoteFor(request)"),
    VOTE_BY_LENGTH_ONLY(
            "raft/log/RaftLog",
            "otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex())",
            "otherLastIndex >= lastIndex() && otherLastTerm >= 0"),
    PREVIOUS_TERM_NOT_CHECKED(
            "raft/core/PassiveRole",
            "!log.matches(request.previousIndex(), request.previousTerm())",
            "request.previousIndex() > log.lastIndex()"),
    COMMIT_BEYOND_MATCHING_ENTRIES(
            "raft/core/PassiveRole",
            "Math.min(request.commitIndex(), matchedIndex)",
            "Math.min(request.commitIndex(), log.lastIndex())"),
    PRE_VOTE_COUNTED_AS_VOTE("raft/core/Candidate", "return !reply.isPreVote() && reply.term()", "return reply.term()"),
    READ_WITHOUT_MAJORITY("raft/core/LeaderReads", "if (confirmedRound < pendingRound) {", "if (confirmedRound < 0) {"),
    READ_CONFIRMED_BY_EARLIER_ROUND(
            "raft/core/LeaderReads", "pendingRound = ++newestRound;", "pendingRound = newestRound;"),
    READ_BEFORE_OWN_TERM_COMMIT("raft/core/LeaderReads", " || !hasCommittedInTerm) {", ") {"),
    LEARNER_COUNTED(
            "raft/core/Leader",
            "            if (peer.isVoter) {\n                voterPositions",
            "            if (peer.memberId != 0) {\n                voterPositions"),
    TWO_CHANGES_AT_ONCE(
            "raft/core/Leader",
            "newestChangeIndex > log.applyingIndex() || !hasCommittedInTerm()",
            "!hasCommittedInTerm()"),
    CAMPAIGN_WITH_UNAPPLIED_CHANGE(
            "raft/core/RaftNode", " && log.lastChangeIn(log.applyingIndex(), log.commitIndex()) == 0;", ";"),
    REMOVED_LEADER_COUNTS_ITSELF(
            "raft/core/Leader",
            "        if (node.isVoter()) {\n            voterPositions",
            "        if (node.id() != 0) {\n            voterPositions"),
    OLD_TERM_COMMITTED_BY_COUNTING(
            "raft/core/Leader",
            "if (majorityIndex <= log.commitIndex() || log.termAt(majorityIndex) != node.term()) {",
            "if (majorityIndex <= log.commitIndex()) {"),
    REMOVED_LEADER_LEAVES_AT_ONCE(
            "raft/core/Leader", "if (reachedByMajority(false) >= removalRound) {", "if (removalRound > 0) {"),
    VOTE_REPLY_WITHOUT_COMMIT_INDEX(
            "raft/core/CampaigningRole",
            "            node.commitThrough(reply.commitIndex());",
            "            node.commitThrough(0);"),
    ENTRIES_SENT_BEFORE_A_CHANGE_IS_COMMITTED("raft/core/Leader", "replicator.pauseAfter(newestChangeIndex);", ""),
    SNAPSHOT_OF_NO_ENTRY_SENT(
            "raft/core/Replicator", "if (chunk.meta().index() == 0) {", "if (chunk.meta().index() < 0) {"),
    SNAPSHOT_TRUNCATED("raft/core/IncomingSnapshot", "isComplete = chunk.isLast();", "isComplete = true;"),
    JOINER_REPLAYS_WITHOUT_SNAPSHOT(
            "raft/core/RaftNode", "return membership.voters().isEmpty() && log.lastIndex() == 0;", "return false;"),
    SNAPSHOT_KEPT_FROM_OTHER_LEADER(
            "raft/core/IncomingSnapshot",
            "!chunk.meta().equals(meta) || senderId != chunk.from() || senderTerm != chunk.term()",
            "!chunk.meta().equals(meta)"),
    FAILED_SNAPSHOT_READ_NOT_REPEATED(
            "raft/core/Leader",
            "            peer.isReadingChunk = false; //",
            "            peer.isReadingChunk = true; //"),
    FAILED_RESTORE_NOT_ENDED(
            "raft/core/IncomingSnapshot",
            "        isRestoring = false;\n        meta = null;\n    }",
            "        meta = null;\n    }"),
    READ_OF_ENTRIES_NEVER_ENDS(
            "raft/core/FollowerProgress", "readingIndex = isCurrent ? 0 : readingIndex;", "readingIndex = index;"),
    WINDOW_NEVER_FREED("raft/core/FollowerProgress", "        inflights.freeThrough(index);\n", ""),
    // in the key space
    DELETE_LEAVES_NO_TOMBSTONE_AT_COMPACTION(
            "store/mvcc/KeyHistory",
            "if (isDeleteAt(first) && mainOf(first) < revision) {",
            "if (isDeleteAt(first) && mainOf(first) <= revision) {"),
    COMPACTION_DROPS_VISIBLE_VERSION(
            "store/mvcc/KeyHistory", "int first = indexAt(revision);", "int first = indexAt(revision + 1);"),
    COMPACTION_FORGOTTEN_AT_RESTART(
            "store/mvcc/KeySpace",
            "state.compactRevision = Math.max(finishedCompactRevision, scheduled);",
            "state.compactRevision = finishedCompactRevision;"),
    REVOKED_LEASE_LEAVES_ITS_KEYS(
            "store/mvcc/WriteTxn", "        for (byte[] key : leaseKeys) {\n            delete(key);\n        }\n", ""),
    REVOKED_LEASE_COMES_BACK(
            "store/mvcc/ReplicatedLeases",
            "        backend.delete(Table.LEASE, EtcdRecordCodec.leaseKey(leaseId));\n",
            ""),
    OVERWRITTEN_KEY_STAYS_WITH_ITS_LEASE("store/mvcc/ReplicatedLeases", "            remaining.remove(key);\n", ""),
    LEASES_NOT_REFRESHED_BY_NEW_LEADER(
            "store/lease/LeaseClock",
            "long deadlineMs = nowMs + remaining * MS_PER_SECOND + extendMs;",
            "long deadlineMs = nowMs + extendMs;"),
    LEASE_RENEWED_BY_OLD_LEADERSHIP_PROOF("store/lease/LeaseClock", "return leadershipEpoch == epoch;", "return true;"),
    LEASE_NOT_RENEWED(
            "store/lease/LeaseClock",
            "        replace(new LeaseDeadline(leaseId, deadline.ttlSeconds, deadlineMs, deadlineMs));\n"
                    + "        return deadline",
            "        return deadline"),
    TXN_NOT_VALIDATED_FIRST(
            "store/mvcc/WriteTxn",
            "return error != null ? new Result.Refused(error) : execute(branch);",
            "return execute(branch);"),
    PUT_TAKES_LEASE_UNCHECKED(
            "store/mvcc/WriteTxn",
            "if (put.lease() != 0 && !state.leases.exists(put.lease())) {",
            "if (put.lease() < 0) {"),
    VERSION_SURVIVES_DELETE(
            "store/mvcc/WriteTxn",
            "KeyHistory after = before == null\n",
            "KeyHistory after = before == null || before.size() > 3\n"),
    WATCH_SKIPS_EVENT_OF_FULL_BATCH(
            "store/watch/WatchHub",
            "                markUnsynced(watcher, revision);\n            }\n        }\n        watchersWithBatch",
            "                markUnsynced(watcher, revision + 1);\n"
                    + "            }\n        }\n        watchersWithBatch"),
    WATCH_EVENT_SENT_TWICE(
            "store/watch/WatchHub",
            "                markUnsynced(watcher, revision);\n            }\n        }\n        watchersWithBatch",
            "                markUnsynced(watcher, revision - 1);\n"
                    + "            }\n        }\n        watchersWithBatch"),
    WATCH_IGNORES_RESTORED_SNAPSHOT("store/watch/WatchHub", "if (next <= published) {", "if (next < 0) {"),
    PROGRESS_SENT_TOO_EARLY(
            "store/watch/StreamState",
            "return watcher.isSynced && hub.publishedRevision() >= watcher.startRevision;",
            "return hub.publishedRevision() >= watcher.startRevision;"),
    COMPACTED_WATCH_NOT_CANCELED(
            "store/watch/WatchHub",
            "            if (watcher.nextRevision < compactRevision && !watcher.stream.isBlocked()) {\n"
                    + "                watcher.stream.cancelCompacted(watcher, compactRevision);",
            "            if (watcher.nextRevision < compactRevision && !watcher.stream.isBlocked()) {\n"
                    + "                watcher.nextRevision = compactRevision;"),
    WATCH_SPLITS_A_REVISION(
            "store/watch/WatchHub",
            "            if (recordMain != main) {\n",
            "            if (recordMain != main || records >= recordsMax) {\n"),
    NEWEST_HASH_TAKEN_FROM_A_COMPACTION(
            "store/mvcc/StoreView",
            "if (revision > 0 && compactionHash.hashRevision() == revision) {",
            "if (compactionHash.hashRevision() == revision) {"),
    // in the write-ahead log
    WRITES_NOT_FORCED("wal/log/SegmentedLog", "        segments.force();\n", "        segments.flush();\n"),
    CHECKSUM_NOT_CHECKED(
            "wal/format/RecordCodec",
            "return storedCrc == crc(bytes, offset, bytes, offset + HEADER_BYTES, payloadBytes(bytes, offset))",
            "return storedCrc == storedCrc"),
    DATA_LOSS_TREATED_AS_TORN_TAIL(
            "wal/log/LogRecovery",
            "        if (state.syncedThrough > state.lastSequence\n                || (lastSequence",
            "        if ((lastSequence"),
    GAP_IN_SEGMENT_IGNORED(
            "wal/log/LogRecovery",
            "isUnbroken = isUnbroken && header.sequence <= state.lastSequence + 1;",
            "isUnbroken = true;"),
    FULL_DISK_IGNORED(
            "wal/log/SegmentedLog",
            "            throw fail(e);\n        }\n    }\n\n    /** The log takes entries",
            "            isForced = true;\n        }\n    }\n\n    /** The log takes entries"),
    VOTE_NOT_WRITTEN(
            "wal/log/SegmentedLog",
            "            if (hardState != null) {\n",
            "            if (hardState != null && hardState.commitIndex() > state.hardState.commitIndex()) {\n"),
    COMMIT_BEFORE_ITS_ENTRIES(
            "wal/log/SegmentedLog", "write(withCommitIndexBefore(entries, hardState));", "write(hardState);"),
    REPLACED_ENTRIES_COME_BACK(
            "wal/log/LogReplay", "            entries.subList((int) keptCount, entries.size()).clear();\n", ""),
    SEGMENTS_RELEASED_TOO_EARLY(
            "wal/log/SegmentedLog",
            "closedSegments.getFirst().highestIndex() <= throughIndex",
            "closedSegments.getFirst().highestIndex() <= throughIndex + 20"),
    OLD_RECORDS_VALID_IN_REUSED_FILE("wal/log/IdentityFile", "(identity, salt, segment);", "(identity, salt, 0);"),
    UNSYNCED_TAIL_NOT_REWRITTEN(
            "wal/log/LogRecovery",
            "            while (offset < toOffset) {",
            "            while (offset < fromOffset) {"),
    LOG_AND_STATE_COMPARED_BY_INDEX_ONLY(
            "wal/log/LogReconciliation", " && recovered.termAt(appliedIndex) == state.appliedTerm()) {", ") {"),
    VIEW_SHARES_THE_TREE(
            "store/mvcc/KeySpace", "new KeyReader(state.tree.copy(), backend,", "new KeyReader(state.tree, backend,"),
    // in the member and its services
    EMPTIED_MEMBER_VOTES(
            "node/healing/PeerAdmission",
            "if (actual.generation() != expected.generation()) {",
            "if (actual.generation() == 0) { return false; } else if (actual.generation() != expected.generation()) {"),
    MISSING_LOG_IGNORED(
            "datadir/Findings",
            "case LABELLING, COMPLETE -> RecordState.IN_USE;",
            "case LABELLING, COMPLETE -> RecordState.NEW;"),
    RETURNED_LOG_ACCEPTED("datadir/Findings", "&& !belongs ?", "&& !belongs && part != Part.LOG ?"),
    UNREADABLE_TAKEN_FOR_LOST(
            "datadir/Findings",
            "return unreadable(e.getClass().getSimpleName() + \": \" + e.getMessage());",
            "throw DataLostException.ofFiles(e.toString());"),
    WAITING_MEMBER_DOES_NOT_LOOK("node/Member", "        keepLooking(loss, lostId, files, reopenNs);\n", ""),
    HISTORIES_NOT_COMPARED(
            "node/healing/PeerAdmission", "if (peer.history() != record.history()) {", "if (peer.history() == 2) {"),
    RESTORED_MEMBER_HEALS_BACK(
            "datadir/StorageOpener",
            "record = record.withHistory(RestoredHistory.of(backend));",
            "record = DataDirRecord.create(random, 0, Origin.EMPTY, record.peerUrls());"),
    HEALED_MEMBER_KEEPS_ITS_SERVER_ID(
            "datadir/MemberStorage", "ServerIds.of(identity.memberId(), dataDir.generation())", "identity.memberId()"),
    HEALED_MEMBER_NOT_PROMOTED("node/healing/HealingLeader", "matchIndex >= awaitedIndex &&", "matchIndex < 0 &&"),
    SNAPSHOT_WITHOUT_GENERATIONS(
            "datadir/MembershipCodec", "ServerIds.of(member.memberId(), member.generation())", "member.memberId()"),
    HANGING_LEADER_KEEPS_LEADING(
            "node/consensus/agent/DiskStallDetector", "return ++behindTicks % electionTicks == 0;", "return false;"),
    LEASES_EXPIRE_WHILE_NOT_SERVED(
            "node/leases/LeaderLeases", "OVERDUE_NS = 200_000_000L;", "OVERDUE_NS = 200_000_000_000L;"),
    LEASES_EXPIRE_WHILE_ALL_DISKS_HANG(
            "node/leases/Leases", "if (node.condition().isDiskHanging()) {", "if (node == null) {"),
    LEASE_OF_NEW_GRANT_NEVER_RENEWED(
            "node/leases/LeaderLeases",
            "long ttlSeconds = clock.renew(nowMs(), leaseId);",
            "long ttlSeconds = clock.hasExpired(nowMs(), leaseId) ? 0 : 2;"),
    PERSISTED_WITHOUT_SYNC(
            "node/log/WalAgent",
            "needsSync |= changesTermOrVote || !persist.entries().isEmpty();",
            "needsSync |= changesTermOrVote;"),
    VOTE_WITHOUT_SYNC(
            "node/log/WalAgent",
            "needsSync |= changesTermOrVote || !persist.entries().isEmpty();",
            "needsSync |= !persist.entries().isEmpty();"),
    READ_SERVED_BEFORE_ITS_INDEX(
            "node/apply/StoreAgent", "if (index <= appliedIndex) {", "if (index <= appliedIndex + 1) {"),
    RESPONSE_OF_ANOTHER_MEMBER(
            "node/consensus/PendingProposals",
            "return ProposalHeader.proposerId(payload) == memberId;",
            "return ProposalHeader.proposerId(payload) != 0;"),
    LOG_COMPACTED_BEFORE_FLUSH(
            "node/snapshot/LogCompactor",
            "store.backend().flushAsync();",
            "java.util.concurrent.CompletableFuture.completedFuture(0L);"),
    WATCHES_MISS_A_SNAPSHOT("node/apply/StoreAgent", "        hub.snapshotInstalled(view);\n", ""),
    LEARNER_LIMIT_OF_EACH_MEMBER("node/NodeAssembly", "  Integer.MAX_VALUE,", "  config.cluster().learnersMax(),"),
    REFUSED_PROPOSAL_STAYS_QUEUED(
            "node/consensus/ConsensusClient",
            "sequence != PendingProposals.FULL && !inbox.offerProposal(payload(sequence, command))",
            "!inbox.offerProposal(payload(sequence, command))"),
    FORWARDED_PROPOSALS_DROPPED(
            "node/consensus/agent/ProposalQueue",
            "if (!pendingProposals.isOwn(payload) || ",
            "if (pendingProposals.isOwn(payload) && "),
    CONSENSUS_WAITS_FOR_THE_STORE(
            "node/runtime/TaskQueue",
            "        count.incrementAndGet();",
            "while (isFull()) { java.util.concurrent.locks.LockSupport.park(); } count.incrementAndGet();"),
    HEARTBEAT_WAITS_BEHIND_ENTRIES("transport/netty/PeerChannel", "urgent != null && backlog.isLate()", "false"),
    COMPARE_ONLY_TXN_IS_STALE("etcd/kv/KvService", "return !hasOnlyCompares && ", "return "),
    RANGE_IS_STALE(
            "etcd/kv/KvService",
            "if (request.getSerializable()) {",
            "if (request.getSerializable() || request.getLimit() > 0) {"),
    MEMBER_LIST_IS_STALE(
            "etcd/maintenance/ClusterService",
            "if (request.getLinearizable()) {",
            "if (request.getLinearizable() && member.leaderId() < Long.MIN_VALUE + 1) {"),
    READ_PERMISSION_NOT_CHECKED(
            "etcd/kv/KvService",
            "return view.checkPermission(call.principal(view.authState()), operation)",
            "return view.checkPermission(call.principal(view.authState()), operation).filter(error -> false)"),
    WATCH_REFUSED_DURING_ELECTION(
            "etcd/rpc/LeaderMonitor",
            "return hadLeaderLately || member.leaderId() != 0;",
            "return member.leaderId() != 0;"),
    GRANT_PROMISES_A_LONGER_TTL(
            "etcd/kv/LeaseService", ".setTTL(granted.ttlSeconds())", ".setTTL(granted.ttlSeconds() + 2)"),

    // continuous backup
    NEW_LEADER_LEAVES_A_GAP_IN_THE_BACKUP(
            "backup/ship/Shipper",
            "boolean hasMore = false;",
            "boolean hasMore = false; if (state == ShippingState.STANDING_IN || (isWriter() && nextFileMs < context.nowMs() - 3000))"
                    + " { if (newest.index() > head.point().index()) { current.chain().startAt(newest); } }"),
    UNCOMMITTED_ENTRY_BACKED_UP(
            "node/Node",
            "this.consensusAgent = new ConsensusAgent(",
            "context.store().addObserver(new dev.binnacle.node.apply.StoreObserver() {"
                    + " public void published(dev.binnacle.store.mvcc.View view, long term) {"
                    + " if (journal != null) journal.add(new dev.binnacle.backup.format.Point("
                    + " context.state().raftStatus().positions().lastIndex(), view.revision(), 0), 0); }});"
                    + " this.consensusAgent = new ConsensusAgent("),
    NEEDED_BASE_DELETED("backup/ship/Retention", "long limitMs = limitMs();", "long limitMs = nowMs;"),
    COMPACTED_RECORD_NOT_BACKED_UP("backup/journal/JournaledBackend", "journal.keep(sub, record);", "");

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final SourceChange change;

    CodeMutant(String file, String original, String replacement) {
        this.change = new SourceChange(file, original, replacement);
    }

    SourceChange change() {
        return change;
    }
}
