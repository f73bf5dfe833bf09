package dev.binnacle.datadir.migration;

import dev.binnacle.backend.DataFileReader;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.ReturnNote;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.Mounts;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns the data dir of a stopped member into one of etcd. Nothing is deleted: Binnacle's files are set aside.
 *
 * <p>First the files for etcd are prepared under other names. Once {@link DataDir#etcdSnapForReturn} exists, the return
 * is decided: Binnacle no longer starts, and {@link #finish} can be repeated after a crash. The {@link EtcdGuard} is
 * removed last.
 */
public final class EtcdReturn {
    private static final String FIRST_WAL_FILE = "0000000000000000-0000000000000000.wal";

    private final DataDir dataDir;

    /**
     * What Raft needs beside the database. The member keeps the index and the term of its last entry, so etcd elects a
     * leader that has every acknowledged write.
     *
     * @param undecided the entries after the applied one. That leader commits or replaces them
     */
    public record RaftState(
            WalIdentity identity,
            Label label,
            long term,
            long appliedIndex,
            long appliedTerm,
            List<WalEntry> undecided,
            List<ClusterMember> members) {
        /**
         * @param keySpace has applied all entries that are known to be committed
         * @throws StartException if the member must first run again
         */
        public static RaftState of(RecoveredLog log, Label label, KeySpace keySpace) throws StartException {
            View view = keySpace.view();
            if (keySpace.appliedIndex() == 0) {
                throw undecidedWrites();
            }
            if (view.members().stream().anyMatch(ClusterMember::isHealing)) {
                throw new StartException("a member is still getting its data back; start the cluster again, and repeat"
                        + " this command when all members are ready");
            }
            List<WalEntry> undecided = new ArrayList<>();
            for (Entry entry : log.entries()) {
                if (entry.index() > keySpace.appliedIndex()) {
                    undecided.add(translate(entry, view));
                }
            }
            Invariant.check(
                    keySpace.appliedIndex() + undecided.size() >= log.lastIndex(),
                    "etcd gets every entry that this member may have acknowledged");
            return new RaftState(
                    log.identity(),
                    label,
                    Math.max(log.hardState().term(), keySpace.appliedTerm()),
                    keySpace.appliedIndex(),
                    keySpace.appliedTerm(),
                    undecided,
                    view.members());
        }

        private static WalEntry translate(Entry entry, View view) throws StartException {
            byte[] proposal = ProposalHeader.proposalIn(entry);
            if (entry.kind() == EntryKind.CONFIGURATION
                    || MemberCodec.isMemberCommand(proposal, ProposalHeader.SIZE_BYTES)) {
                throw undecidedWrites();
            }
            WalEntry.Builder translated =
                    WalEntry.newBuilder().setIndex(entry.index()).setTerm(entry.term());
            if (proposal.length > 0) {
                Command command = CommandCodec.decode(proposal, ProposalHeader.SIZE_BYTES);
                translated.setData(
                        CommandTranslator.translate(command, view.authState()).orElseThrow(RaftState::undecidedWrites));
            }
            return translated.build();
        }

        private static StartException undecidedWrites() {
            return new StartException("this member does not know whether the last writes in its log are committed;"
                    + " start Binnacle on all members, also on converted ones, stop the clients, then stop the members"
                    + " and repeat this command for each");
        }
    }

    public EtcdReturn(DataDir dataDir) {
        this.dataDir = dataDir;
    }

    /** Whether an earlier call was interrupted, and only {@link #finish} remains. */
    public boolean isUnfinished() throws IOException {
        return DurableFiles.exists(dataDir.etcdSnapForReturn());
    }

    /** Gives etcd the contents of the member's database. */
    public void withLaterWrites(RaftState state) throws IOException {
        Path unfinished = dataDir.member().resolve("snap-for-etcd.unfinished");
        try (DataFileReader database = DataFileReader.open(dataDir.database())) {
            DirectoryTree.delete(unfinished);
            Files.createDirectory(unfinished, DurableFiles.OWNER_ONLY_DIRECTORY);
            EtcdMemberWriter writer = new EtcdMemberWriter(state);
            writer.writeSnap(database, unfinished);
            writer.writeWal(preparedWal());
            DurableFiles.DISK.createDirectories(
                    DataDir.setAsideByReturn(dataDir.member()), DurableFiles.OWNER_ONLY_DIRECTORY);
            DirectoryTree.writeFile(
                    noteFile(), new ReturnNote(state.label(), state.identity().memberId(), state.term()).encode());
            decide(unfinished);
        } finally {
            DirectoryTree.delete(unfinished);
        }
        finish();
    }

    /** Gives etcd the files that it had before the move. */
    public void withoutLaterWrites() throws IOException {
        if (!Files.exists(dataDir.migrationRecord())) {
            throw new IOException("this member was not taken over from etcd, so there is no earlier state");
        }
        Closeable lock = DataFileReader.lockMember(dataDir.database());
        try (lock) {
            EtcdGuard.install(dataDir);
            Path database = dataDir.etcdSnapBeforeMove().resolve(EtcdMemberData.DATABASE_FILE);
            if (!Files.exists(database) || EtcdWalFiles.list(dataDir.wal()).isEmpty()) {
                throw new IOException("etcd's old files are gone: it needs " + database + " and " + dataDir.wal()
                        + "/*.wal; if the member has --wal-dir, pass the same value");
            }
            Files.deleteIfExists(preparedWal());
            deleteNote();
            decide(dataDir.etcdSnapBeforeMove());
        }
        finish();
    }

    private Path noteFile() {
        return DataDir.setAsideByReturn(dataDir.member()).resolve("continued-by-etcd");
    }

    Optional<ReturnNote> note() throws IOException {
        return DurableFiles.exists(noteFile()) ? ReturnNote.decode(Files.readAllBytes(noteFile())) : Optional.empty();
    }

    /** Called when etcd's files are no longer the newest state of the member. */
    void deleteNote() throws IOException {
        if (DurableFiles.exists(noteFile())) {
            Files.delete(noteFile());
            DurableFiles.DISK.forceDirectory(DataDir.setAsideByReturn(dataDir.member()));
        }
    }

    private Path preparedWal() {
        return dataDir.wal().resolve("wal-for-etcd");
    }

    private void decide(Path snap) throws IOException {
        DurableFiles.DISK.forceDirectory(dataDir.wal());
        DurableFiles.DISK.rename(snap, dataDir.etcdSnapForReturn());
        DurableFiles.DISK.forceDirectory(dataDir.member());
    }

    /** Sets Binnacle's files aside and puts the prepared ones in their places. */
    public void finish() throws IOException {
        Invariant.check(
                DurableFiles.exists(dataDir.etcdSnapForReturn()), "files are set aside only when etcd's are ready");
        Path wal = dataDir.wal().toAbsolutePath().normalize();
        if (DurableFiles.exists(preparedWal())) {
            List<Path> outdated = EtcdWalFiles.list(dataDir.wal());
            setAside(dataDir.wal(), path -> !isOfLog(path) && !outdated.contains(path));
            DurableFiles.DISK.rename(preparedWal(), dataDir.wal().resolve(FIRST_WAL_FILE));
            DurableFiles.DISK.forceDirectory(dataDir.wal());
        } else if (EtcdWalFiles.list(dataDir.wal()).isEmpty()) {
            throw new IOException("there is no log for etcd in " + dataDir.wal() + "; pass the member's --wal-dir");
        } else {
            setAside(dataDir.wal(), path -> !isOfLog(path));
        }
        setAside(
                dataDir.member(),
                path -> path.equals(dataDir.etcdSnap())
                        || path.equals(dataDir.etcdSnapForReturn())
                        || wal.startsWith(path.toAbsolutePath().normalize()));
        Files.deleteIfExists(dataDir.etcdSnap());
        DurableFiles.DISK.rename(dataDir.etcdSnapForReturn(), dataDir.etcdSnap());
        DurableFiles.DISK.forceDirectory(dataDir.member());
    }

    private boolean isOfLog(Path entry) {
        return MemberPaths.isOfLog(entry) || entry.equals(dataDir.walAfterMove());
    }

    private static void setAside(Path directory, Predicate<Path> stays) throws IOException {
        Path aside = DataDir.setAsideByReturn(directory);
        DurableFiles.DISK.createDirectories(aside, DurableFiles.OWNER_ONLY_DIRECTORY);
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                // A log on a file system of its own has lost+found beside it.
                if (!entry.equals(aside) && !entry.endsWith("lost+found") && !stays.test(entry)) {
                    Mounts.move(entry, DirectoryTree.unusedName(aside.resolve(entry.getFileName())));
                }
            }
        }
        DurableFiles.DISK.forceDirectory(aside);
        DurableFiles.DISK.forceDirectory(directory);
    }
}
