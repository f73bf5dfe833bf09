package dev.binnacle.replication.storage;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says who a member is that has a database but no log, which would have its ids. That is the case after a restore, and
 * with {@code --force-new-cluster} after the loss of the log. The database lists the members, and the record lists the
 * URLs of all members but this one. So {@code --initial-cluster}, its state and its token may be out of date.
 */
record StoredIdentity(ReplicaConfig config, MemberFiles<?> files, Findings found, PeerAddresses addresses) {
    /** Returns nothing for any other member, which must find its cluster. */
    Optional<InitialState> read(boolean forcesNewCluster) throws IOException, StartException {
        if (found.database() != PartState.INTACT || found.isEmpty()) {
            return Optional.empty();
        }
        List<ClusterMember> members = new MemberTable(files.readMembers(), Set.of()).members();
        boolean isRestored = !members.isEmpty() && isUnusedRestore(members);
        if (members.isEmpty() || !(isRestored || forcesNewCluster)) {
            return Optional.empty();
        }
        long memberId = selfAmong(members).memberId();
        // Only the lost log had the id of a cluster that has run. The flags of a founder still lead to that id.
        List<ClusterMember> ofFlags = InitialState.ofFlags(config).members();
        boolean isFounder = !isRestored && ClusterMember.find(ofFlags, memberId) != null;
        var identity = new WalIdentity(ClusterIds.ofMembers(isFounder ? ofFlags : members), memberId);
        return Optional.of(new InitialState(identity, members, List.of(), found.restoreId()));
    }

    /**
     * An earlier release has restored only the database. Such a database has applied more entries than it has members,
     * unlike that of a founder which was stopped among its first entries.
     */
    private boolean isUnusedRestore(List<ClusterMember> members) {
        if (members.stream().anyMatch(member -> member.hasStarted() || member.isNewlyAdded())) {
            return false;
        } else if (found.recordState() != RecordState.NEW) {
            return found.recordState() == RecordState.RESTORED;
        }
        try (DurableState database = files.openDatabase()) {
            return database.applied().index() > members.size();
        }
    }

    /**
     * An operator may restore once, and copy the data dir to the other machines. A member that has both the name and
     * the URLs of another restored member is therefore that member. Either of the two is enough if there is no record.
     */
    private ClusterMember selfAmong(List<ClusterMember> members) throws StartException {
        String name = config.cluster().memberName();
        Optional<ClusterMember> byName =
                members.stream().filter(member -> member.name().equals(name)).findFirst();
        Optional<ClusterMember> byUrls = addresses.findSelf(config, members);
        return byName.filter(member -> byUrls.equals(byName))
                .or(() -> leftOutOfRecord(members))
                .or(() -> byUrls)
                .or(() -> byName)
                .orElseThrow(() -> new StartException("the database in "
                        + config.paths().root() + " lists the members "
                        + members.stream().map(ClusterMember::name).sorted().toList()
                        + ", and no file says which of them this member is. Start it with the --name of one of them"));
    }

    private Optional<ClusterMember> leftOutOfRecord(List<ClusterMember> members) {
        DataDirRecord record = found.record();
        List<URI> ofOthers = record == null ? List.of() : record.peerUrls();
        List<ClusterMember> rest = members.stream()
                .filter(member -> Collections.disjoint(PeerAddresses.urlsOf(member), ofOthers))
                .toList();
        return rest.size() == 1 ? Optional.of(rest.get(0)) : Optional.empty();
    }
}
