package dev.binnacle.simulation.serving;

import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.lineage.TermSpan;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.serving.LocalFacts;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.serving.Verdict;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One member of a state of the model, as the flags, files and answers of a real member. It only translates, and knows
 * no rule.
 *
 * @param decision says what the backup has
 * @param all the members of that state
 */
record ModelMember(Fields fields, Fields decision, List<Fields> all, Clock clock) {
    private static final String TOKEN = "token";
    private static final String DEFAULT_URL = "http://localhost:2380";
    private static final long ADDED_IDS = 1_000;
    private static final long REMOVED_ID = 999;
    private static final long FORMER_DATA_DIRS = 900;

    int number() {
        return fields.number("number");
    }

    private int history() {
        return fields.number("history");
    }

    boolean runs() {
        return fields.is("mode", "runs", "follows");
    }

    boolean calls(int other) {
        return runs() && fields.set("voters").contains(other);
    }

    static List<URI> urlsOf(List<Integer> numbers) {
        return numbers.stream().map(Members::peerUrl).toList();
    }

    // ---- ids

    private String urlOf(int member) {
        return fields.holds("hasUrls") || member != fields.set("founders").getFirst()
                ? Members.peerUrl(member).toString()
                : DEFAULT_URL;
    }

    private long founderId(int member) {
        return ClusterIds.ofInitialMember(List.of(urlOf(member)), TOKEN);
    }

    private long idOf(int member) {
        boolean isFounder =
                fields.set("founders").contains(member) && !fields.set("added").contains(member);
        return isFounder ? founderId(member) : ADDED_IDS + member;
    }

    private long clusterId() {
        return ClusterIds.ofCluster(
                fields.set("founders").stream().map(this::founderId).toList());
    }

    private long restoreId() {
        return history() == 0 || fields.is("kind", "founded") ? 0 : history();
    }

    private static long dataDirOf(Fields member) {
        return 10L * member.number("history") + member.number("number");
    }

    // ---- files

    private boolean hasPromised(int member) {
        return all.get(member - 1).number("promised") == history();
    }

    /** A peer that was emptied or restored since is known with a former data dir. */
    private Map<Long, KnownDataDir> peers() {
        return fields.set("met").stream().collect(Collectors.toMap(this::idOf, member -> {
            Fields peer = all.get(member - 1);
            boolean isSame = peer.number("history") == history() || hasPromised(member);
            return new KnownDataDir(0, isSame ? dataDirOf(peer) : FORMER_DATA_DIRS + member);
        }));
    }

    private List<ClusterMember> members() {
        return fields.set("voters").stream().map(this::describe).toList();
    }

    private ClusterMember describe(int member) {
        String name = fields.set("added").contains(member) ? "" : "m" + member;
        var unstarted = new ClusterMember(idOf(member), name, List.of(urlOf(member)), List.of(), false);
        boolean hasStarted = member == number()
                ? !fields.is("note", "joined")
                : fields.set("met").contains(member) && !hasPromised(member);
        return hasStarted ? unstarted.published("m" + member, List.of("http://client:2379")) : unstarted;
    }

    private Findings files() {
        if (history() == 0) {
            var empty = new DataDirRecord(
                    dataDirOf(fields),
                    0,
                    Origin.EMPTY,
                    0,
                    Stage.CREATING,
                    0,
                    Map.of(),
                    config().cluster().otherUrls(),
                    Map.of());
            return new Findings(RecordState.NEW, PartState.ABSENT, PartState.ABSENT, empty, null, Label.NONE, "");
        }
        long memberId = fields.is("note", "removed") ? REMOVED_ID : idOf(number());
        Origin origin = fields.holds("isOrdered") ? Origin.RESTORED : Origin.EMPTY;
        List<URI> others = DataDirRecord.urlsOfOthers(members(), idOf(number()));
        var record = new DataDirRecord(
                dataDirOf(fields), 0, origin, restoreId(), Stage.COMPLETE, 0, peers(), others, Map.of());
        DataDirRecord noted =
                record.with(Note.RIVAL, fields.is("note", "rival")).outvotedBy(urlsOf(fields.set("outvotedBy")));
        return Findings.of(noted, new WalIdentity(clusterId(), memberId));
    }

    /** The logs of one history contain each other, so their sizes order them. */
    private LogPosition position() {
        int writeCount = fields.set("log").size();
        var lineage = new Lineage(List.of(new TermSpan(2, 2L * history(), 1, writeCount + 1L)), writeCount + 1L);
        long lastWriteIndex = writeCount == 0 ? 0 : writeCount + 1;
        return new LogPosition(
                clusterId(), restoreId(), lineage, lastWriteIndex, 0, runs(), fields.holds("isConfirmed"));
    }

    // ---- flags

    private ReplicaConfig config() {
        ReplicaConfig usual = new Settings().config();
        Map<String, List<URI>> listed = fields.set("list").stream()
                .collect(Collectors.toMap(member -> "m" + member, member -> urlsOf(List.of(member))));
        var cluster = new ReplicaConfig.Cluster(
                "m" + number(), listed, ClusterState.valueOf(fields.text("intent")), TOKEN, true, 1);
        var storage = new ReplicaConfig.Storage(10_000, 5_000, true, fields.holds("forced"));
        return new ReplicaConfig(
                usual.paths(), urlsOf(List.of(number())), usual.clientUrls(), cluster, usual.timing(), storage);
    }

    private LocalFacts own() {
        return new LocalFacts(
                config(),
                files(),
                new PeerAddresses(Optional::of),
                new Backup(fields.set("survivor"), decision),
                clock);
    }

    private record Backup(List<Integer> survivor, Fields decision) implements InitialData {
        @Override
        public String source() {
            return rescue().map(order -> "member:" + order.survivorName()).orElse("");
        }

        @Override
        public Optional<Rescue> rescue() {
            return survivor.stream().map(member -> new Rescue("m" + member, 0)).findFirst();
        }

        @Override
        public Optional<String> obstacle() {
            return Optional.of("a cluster").filter(_ -> decision.holds("backupHasCluster"));
        }

        @Override
        public Optional<String> laterBackup(DataDirRecord record) {
            return Optional.of("later writes").filter(_ -> decision.holds("backupIsNewer"));
        }
    }

    // ---- what the code makes of it

    /** For the member that decides. Its life has led it to a force or a rescue if the model says so. */
    Situation situation(String state, String intent) throws StartException {
        if (intent.equals("FORCE")) {
            return Situation.forced(own(), members().size() == 1 ? null : position());
        } else if (state.equals("FOLLOWING")) {
            return Situation.of(own(), MemberState.FOLLOWING);
        }
        return situation(intent.equals("RESCUE") || intent.equals("SURVIVE"));
    }

    private Situation situation(boolean awaitsRescue) throws StartException {
        if (awaitsRescue) {
            return Situation.rescued(own(), position(), null);
        } else if (fields.is("mode", "lost", "paused")) {
            Action action = fields.is("mode", "lost") ? Action.HEAL : Action.PAUSE;
            return Situation.lost(own(), new DataLostException(action, "lost", urlsOf(fields.set("witnesses"))));
        } else if (fields.is("mode", "removed")) {
            return Situation.of(own(), MemberState.REMOVED);
        } else if (history() == 0 || fields.is("note", "joined")) {
            return Situation.withoutEntries(own());
        }
        var table = new MemberTable(members(), Set.of());
        boolean isLone =
                fields.set("voters").equals(List.of(number())) && peers().isEmpty() && !fields.is("note", "removed");
        return isLone ? Situation.lone(own(), position(), table) : Situation.withPeers(own(), position(), table, false);
    }

    /** The code of a member that waits writes its own answer. */
    Optional<ClusterMembers> answer() throws StartException {
        if (!runs()) {
            return fields.is("answer", "silent")
                    ? Optional.empty()
                    : Optional.of(Verdict.ofFiles(situation(fields.is("answer", "due")))
                            .answerToPeers());
        }
        long id = idOf(number());
        Map<Long, KnownDataDir> dataDirs = new TreeMap<>(peers());
        dataDirs.put(id, new KnownDataDir(0, dataDirOf(fields)));
        var sender = new Sender(id, ClusterIds.ofToken(TOKEN), dataDirs, position());
        return Optional.of(new ClusterMembers(clusterId(), members(), restoreId(), sender));
    }
}
