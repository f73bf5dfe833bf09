package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a member knows without asking. */
public final class LocalFacts {
    public final Findings files;
    final ReplicaConfig config;
    final PeerAddresses addresses;
    final InitialData data;
    final Clock clock;
    final ReplicaConfig.Cluster flags;
    final boolean isAuto;

    /** Those of the other members in its flags. */
    final List<URI> listedUrls;

    /** The cluster that its flags describe. Members begin one together only if they have the same plan. */
    final InitialState plan;

    public LocalFacts(ReplicaConfig config, Findings files, PeerAddresses addresses, InitialData data, Clock clock) {
        this.config = config;
        this.files = files;
        this.addresses = addresses;
        this.data = data;
        this.clock = clock;
        this.flags = config.cluster();
        this.isAuto = flags.state() == ClusterState.AUTO;
        this.listedUrls = flags.otherUrls();
        this.plan = InitialState.ofFlags(config);
    }

    /** The same facts, once the member has changed its record. */
    public LocalFacts with(Findings later) {
        return later.equals(files) ? this : new LocalFacts(config, later, addresses, data, clock);
    }

    /**
     * Why the member cannot yet find itself in its list. As in etcd, it waits for its name for some time, but with the
     * state auto without a limit.
     */
    public Optional<String> missingName(boolean isLate) {
        List<URI> listed = flags.initialMembers().getOrDefault(flags.memberName(), config.peerUrls());
        Optional<String> host = addresses.unknownHost(listed, config.peerUrls());
        boolean waits = isAuto ? !addresses.areSame(listed, config.peerUrls()) : host.isPresent() && !isLate;
        String finding = Explanations.of(host.isPresent() ? "name.unknown" : "name.other", any -> host.orElseThrow());
        return waits ? Optional.of(Explanations.of("waits", detail -> finding)) : Optional.empty();
    }

    DataDirRecord record() {
        return Objects.requireNonNull(files.record());
    }

    /** The peers that the data dir remembers, or else those of the flags. */
    List<URI> peerUrls() {
        return files.record() == null ? listedUrls : record().peerUrls();
    }

    long plannedId() {
        return plan.identity().memberId();
    }

    long planHash() {
        return isAuto ? ClusterIds.ofPlan(plan.members(), data.source()) : 0;
    }

    String describePlan() {
        Stream<String> members =
                plan.members().stream().map(each -> each.name() + "=" + String.join(",", each.peerUrls()));
        String state = flags.state().name().toLowerCase(Locale.ROOT);
        return "--initial-restore=" + data.source() + " --initial-cluster-state=" + state + " --initial-cluster="
                + members.sorted().collect(Collectors.joining(","));
    }

    /** Of the initial members with these ids, in the order of the alphabet. */
    Stream<String> namesOf(LongPredicate ids) {
        return plan.members().stream()
                .filter(member -> ids.test(member.memberId()))
                .map(ClusterMember::name)
                .sorted();
    }

    /**
     * What a member answers that waits for anything but a founding or a rescue. It names no members and no data dir, so
     * that no peer takes it for a part of a majority or of a founding.
     *
     * @param position of its log; null if it does not know what its files have
     */
    public ClusterMembers answerOnHold(@Nullable LogPosition position) {
        WalIdentity identity = Objects.requireNonNullElse(files.logIdentity(), plan.identity());
        LogPosition known = position == null && files.isEmpty() ? LogPosition.WITHOUT_DATA : position;
        var sender = new Sender(identity.memberId(), ClusterIds.ofToken(flags.token()), Map.of(), known);
        return new ClusterMembers(identity.clusterId(), List.of(), files.restoreId(), sender);
    }

    /** The only member that restores. It sends its data to the others, so that all have the same. */
    String restorer() {
        String first = Collections.min(flags.initialMembers().keySet());
        return data.rescue().map(Rescue::survivorName).orElse(first);
    }

    boolean isRestorer() {
        return restorer().equals(flags.memberName());
    }

    /** Counts only while a restore is due, because {@code --initial-restore} may stay when the members change. */
    Optional<String> flaw() {
        if (!data.source().isEmpty() && !isAuto) {
            return Optional.of(Explanations.of("flaw.state", any -> ""));
        }
        boolean isListed = flags.initialMembers().containsKey(restorer());
        return isListed ? Optional.empty() : Optional.of(Explanations.of("flaw.survivor", any -> restorer()));
    }
}
