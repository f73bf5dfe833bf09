package dev.binnacle.replication.storage;

import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.StartRules;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a look at the data dir has found. It changes no file. Damage inside the log or the database is found only when
 * they are opened.
 *
 * @param record null unless it is intact
 * @param logIdentity null unless there is a log whose identity is intact
 * @param label of the database, or of the log if there is no database
 * @param problem why the member cannot run with these files, without a remedy; empty if it can
 */
public record Findings(
        RecordState recordState,
        PartState log,
        PartState database,
        @Nullable DataDirRecord record,
        @Nullable WalIdentity logIdentity,
        Label label,
        String problem) {

    /** One part before it is compared with the others. */
    private record Found(PartState state, Label label, String problem) {
        static final Found ABSENT = new Found(PartState.ABSENT, Label.NONE, "");
    }

    /** Only what is seen twice counts, so that no single failed call or wrong read decides anything. */
    static Findings of(MemberFiles<?> files, MemberPaths places) throws StartException {
        Findings first = lookOnce(files, places);
        Findings second = first.log == PartState.UNREADABLE ? first : lookOnce(files, places);
        return second.log == PartState.UNREADABLE || second.equals(first)
                ? second
                : unreadable("its files have changed between two reads");
    }

    /** Of files that are open. */
    public static Findings of(DataDirRecord record, WalIdentity identity) {
        return new Findings(
                RecordState.IN_USE, PartState.INTACT, PartState.INTACT, record, identity, record.label(), "");
    }

    private static Findings unreadable(String problem) {
        return new Findings(
                RecordState.UNREADABLE, PartState.UNREADABLE, PartState.UNREADABLE, null, null, Label.NONE, problem);
    }

    private static Findings lookOnce(MemberFiles<?> files, MemberPaths places) throws StartException {
        try {
            WalIdentity identity = null;
            Found log;
            try {
                identity = files.identityOfLog().orElse(null);
                log = identity == null ? Found.ABSENT : labelled(files, Part.LOG);
            } catch (LogDamagedException e) {
                log = new Found(PartState.DAMAGED, Label.NONE, e.finding());
            }
            Found database = files.hasDatabase() ? labelled(files, Part.DATABASE) : Found.ABSENT;
            return compare(files, places, identity, log, database);
        } catch (IOException e) {
            return unreadable(e.getClass().getSimpleName() + ": " + e.getMessage());
        } catch (WalException e) {
            if (e.reason() == WalException.Reason.NEWER_FORMAT) {
                throw e;
            }
            return unreadable(String.valueOf(e.getMessage()));
        }
    }

    private static Found labelled(MemberFiles<?> files, Part part) throws IOException, StartException {
        Optional<byte[]> bytes = files.file(part).read();
        if (bytes.filter(Label::isOfLaterRelease).isPresent()) {
            throw new StartException("the data dir was written by a later release; start that release or a newer one");
        }
        Optional<Label> label = bytes.isEmpty() ? Optional.of(Label.NONE) : Label.decode(bytes.get());
        String problem = "the file with the id of the " + part.name().toLowerCase(Locale.ROOT) + " is damaged";
        return label.map(intact -> new Found(PartState.INTACT, intact, ""))
                .orElse(new Found(PartState.DAMAGED, Label.NONE, problem));
    }

    private static Findings compare(
            MemberFiles<?> files, MemberPaths places, @Nullable WalIdentity identity, Found log, Found database)
            throws IOException, StartException {
        Optional<byte[]> bytes = files.file(Part.RECORD).read();
        DataDirRecord record =
                bytes.isEmpty() ? null : DataDirRecord.decode(bytes.get()).orElse(null);
        Label label = database.state == PartState.INTACT ? database.label : log.label;
        PartState logState = stateOf(Part.LOG, log, record, label);
        PartState databaseState = stateOf(Part.DATABASE, database, record, label);
        RecordState recordState =
                record != null ? stateOf(record) : bytes.isEmpty() ? RecordState.ABSENT : RecordState.DAMAGED;
        boolean isDatabaseAlone = record == null && logState == PartState.ABSENT && databaseState == PartState.INTACT;
        if (isDatabaseAlone && !label.showsEarlierStart() && hasNeverRun(files)) {
            recordState = RecordState.NEW;
        }
        String problem;
        if (recordState == RecordState.REPLACING) {
            problem = "this member was stopped while it replaced its files";
        } else if (logState == PartState.DAMAGED || databaseState == PartState.DAMAGED) {
            problem = logState == PartState.DAMAGED ? log.problem : database.problem;
        } else if (logState == PartState.FOREIGN || databaseState == PartState.FOREIGN) {
            problem = (logState == PartState.FOREIGN ? "the log in " + places.wal() : "the database")
                    + " belongs to another data dir than the other files in " + places.root();
        } else if (recordState == RecordState.RESTORED && databaseState == PartState.ABSENT) {
            problem = "the database is missing from " + places.root();
        } else {
            problem = logState == PartState.ABSENT ? "the log of this member is missing from " + places.wal() : "";
        }
        return new Findings(recordState, logState, databaseState, record, identity, label, problem);
    }

    private static PartState stateOf(Part part, Found found, @Nullable DataDirRecord record, Label ofOtherParts) {
        boolean belongs =
                record == null ? found.label.dataDirId() == ofOtherParts.dataDirId() : record.owns(part, found.label);
        return found.state == PartState.INTACT && !belongs ? PartState.FOREIGN : found.state;
    }

    private static RecordState stateOf(DataDirRecord record) {
        return switch (record.stage()) {
            case REPLACING -> RecordState.REPLACING;
            case LABELLING, COMPLETE -> RecordState.IN_USE;
            case CREATING ->
                record.origin() == Origin.RESTORED
                        ? RecordState.RESTORED
                        : record.generation() > 0 ? RecordState.REPLACING : RecordState.NEW;
        };
    }

    /** The restore of an earlier release leaves only a database, in which no member has published itself. */
    private static boolean hasNeverRun(MemberFiles<?> files) throws IOException {
        try {
            return files.readMembers().stream().noneMatch(ClusterMember::hasStarted);
        } catch (DatabaseDamagedException e) {
            return false;
        } catch (BackendException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    public Action action(boolean forcesNewCluster) {
        return StartRules.decide(recordState, log, database, forcesNewCluster);
    }

    /** Whether a start would neither heal nor ask the other members. */
    public boolean canStart() {
        return action(false) == Action.OPEN || recordState == RecordState.RESTORED;
    }

    public boolean began(Origin origin) {
        return record != null && record.origin() == origin;
    }

    /** The id of the data dir; 0 if no file tells it. */
    public long id() {
        return record == null ? label.dataDirId() : record.id();
    }

    /** As {@link DataDirRecord#restoreId}; 0 if no file tells it. */
    public long restoreId() {
        return record == null ? label.restoreId() : record.restoreId();
    }

    /** Whether the member has no data and has never had contact, so that only the others know whether it has run. */
    public boolean isEmpty() {
        boolean hasNoFiles = record == null && log == PartState.ABSENT && database == PartState.ABSENT;
        return hasNoFiles || (recordState == RecordState.NEW && began(Origin.EMPTY));
    }

    /** Whether the member has joined a restored cluster, so that it must not begin a new one from its flags. */
    public boolean hasJoinedRestoredCluster() {
        return began(Origin.EMPTY) && restoreId() != 0;
    }
}
