package dev.binnacle.node;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.node.auth.AuthChanges;
import dev.binnacle.node.backup.MemberBackup;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.corruption.CorruptionChecks;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.leases.Leases;
import dev.binnacle.node.maintenance.Maintenance;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.upkeep.UpkeepTurns;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.Replica;
import dev.binnacle.replication.Service;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.transport.PeerHttpResponse;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lists etcd's features of a running member, and serves them on its client port. */
final class StoreService implements Service {
    private final NodeContext context;
    private final MemberEnvironment environment;
    private final SpaceLimits space;
    private final Maintenance maintenance;
    private final CorruptionChecks corruptionChecks;
    private final @Nullable MemberBackup backup;
    private final LocalMember localMember;
    private final RootPassword rootPassword;
    private final ProvisionalRevision revision;

    /** @param journal null without a continuous backup */
    StoreService(
            NodeContext context,
            Replica<StoreResponse> replica,
            MemberEnvironment environment,
            @Nullable ChangeJournal journal) {
        this.context = context;
        this.environment = environment;

        // Each feature registers itself. Observers of the store are called in this order.
        Leases leases = new Leases(context);
        Watches watches = new Watches(context);
        AuthChanges authChanges = new AuthChanges(context);
        RevisionCompactor compactor = new RevisionCompactor(context);
        this.space = SpaceLimits.register(context, environment.files());
        this.maintenance = new Maintenance(context, space::quotaBytes);
        this.corruptionChecks = new CorruptionChecks(context);
        this.backup = journal == null ? null : new MemberBackup(context, journal, replica.dataDir());
        this.rootPassword = new RootPassword(context.config().auth(), environment.random());
        this.revision = new ProvisionalRevision(context);
        ClusterVersionProposer.register(context, rootPassword, revision);
        environment.addMonitors(context);
        NodeMetrics.register(context, replica.membership());
        StoreMetrics metrics = new StoreMetrics(context.metrics(), context.store());
        compactor.paceBy(new UpkeepTurns(context, metrics::operationCount, space::isShort)::pace);
        compactor.limitWaitsBy(space::room);
        this.localMember = new LocalMember(
                context,
                leases,
                replica.membership(),
                maintenance,
                space,
                watches,
                compactor,
                replica.leadership(),
                metrics,
                authChanges);
    }

    @Override
    public CompletionStage<?> prepare() {
        return maintenance.defragmentIfWorthIt();
    }

    @Override
    public CompletionStage<?> verify() {
        return context.config().corruptionChecks().atStart()
                ? corruptionChecks.checkAtStart()
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public ClientPort start() throws StartException {
        if (backup != null) {
            backup.start(environment.backup().orElseThrow(), environment.random());
        }
        return environment.network().openClientPort(localMember, context.registry());
    }

    @Override
    public CompletionStage<?> stop(Worker worker, boolean isGraceful) {
        return backup == null ? CompletableFuture.completedFuture(null) : backup.stop(worker, isGraceful);
    }

    /** As in etcd, no member is ready before the version of the cluster is decided. */
    @Override
    public boolean isReady() {
        View view = context.store().view();
        rootPassword.report(view);
        return !view.clusterVersion().isEmpty() && rootPassword.allowsServing(view);
    }

    @Override
    public boolean mayServeBeforeReady() {
        return !revision.isDue() && rootPassword.allowsServing(context.store().view());
    }

    @Override
    public boolean hasAmpleDiskSpace() {
        return space.hasAmpleDiskSpace();
    }

    @Override
    public PeerHttpResponse onPeerHttpRequest(String pathAndQuery) {
        return PeerHttpEndpoints.get(
                localMember, Instant.ofEpochMilli(context.clock().wallTimeMs()), pathAndQuery);
    }
}
