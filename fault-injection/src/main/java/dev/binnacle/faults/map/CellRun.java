package dev.binnacle.faults.map;

import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.CampaignClusterConfig;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.reports.map.MapCell;
import dev.binnacle.reports.map.MapResult;
import dev.binnacle.reports.map.MapTrial;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Runs the trials on one cluster of one store in one cell. */
final class CellRun {
    /** A store that has not served after this time has failed the trial. */
    private static final Duration LIMIT = Duration.ofMinutes(3);
    /** A first start has dozens of syncs, one after the other. */
    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    private static final int DEFAULT_SNAPSHOT_COUNT = 10_000; // of etcd and of Binnacle
    /** A burst fills the links for this time, which is longer than the lease lasts without a renewal. */
    private static final int BURST_SECONDS = 20;

    private static final int BURST_VALUES_MAX = 100;
    private static final int MISSED_VALUES = 16;

    private final String store;
    private final MapCell cell;
    private final CampaignCluster cluster;
    private final CellClients clients;
    private final List<MapResult> results = new ArrayList<>();

    private CellRun(String store, MapCell cell, CampaignCluster cluster, CellClients clients) {
        this.store = store;
        this.cell = cell;
        this.cluster = cluster;
        this.clients = clients;
    }

    /** Afterwards only the members' logs are left on the machine. */
    static List<MapResult> run(SystemUnderTest system, MapCell cell, Path logs)
            throws IOException, InterruptedException {
        CampaignClusterConfig config =
                new CampaignClusterConfig(memberCountOf(system), DEFAULT_SNAPSHOT_COUNT, false, false, logs);
        try (ClusterReservation reservation = ClusterReservation.acquire()) {
            try (CampaignCluster cluster = new CampaignCluster(
                            system, new SlowBackend(reservation, cell), config, reservation.directory());
                    CellClients clients = new CellClients(cluster)) {
                return new CellRun(titleOf(system), cell, cluster, clients).runTrials();
            } finally {
                reservation.clean();
            }
        }
    }

    static int memberCountOf(SystemUnderTest system) {
        return system.store() == null ? 3 : system.store().memberCount();
    }

    static String titleOf(SystemUnderTest system) {
        if (system.store() != null) {
            return system.name() + (system.name().equals("etcd") ? " (store file)" : "");
        }
        return system.name().equals("binnacle") ? "Binnacle" : system.name() + " " + system.version();
    }

    private List<MapResult> runTrials() throws IOException, InterruptedException {
        if (start()) {
            if (!cluster.system().api().isKubernetes()) { // an API server never renews a lease
                holdLeaseThroughBurst();
            }
            String leader = leader();
            if (failOver(leader) && hasFailover()) {
                catchUp(leader);
            }
        }
        return results;
    }

    private boolean start() throws IOException, InterruptedException {
        cluster.start();
        long startNs = System.nanoTime();
        return record(MapTrial.START, awaitWritesAtAll(START_LIMIT), startNs);
    }

    private boolean awaitWritesAtAll(Duration limit) throws InterruptedException {
        long endNs = System.nanoTime() + limit.toNanos();
        for (String member : cluster.members()) {
            if (!clients.awaitWrite(List.of(member), Duration.ofNanos(endNs - System.nanoTime()))) {
                return false;
            }
        }
        return true;
    }

    /** The holder uses a follower, so that its renewals cross the links that the burst fills. */
    private void holdLeaseThroughBurst() throws InterruptedException {
        String leader = leader();
        String member = hasFailover() ? othersThan(leader).get(0) : leader;
        AtomicLong lease = new AtomicLong();
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder()
                .setTTL(LeaseHolder.TIME_TO_LIVE_SECONDS)
                .build();
        long startNs = System.nanoTime();
        if (!clients.awaitSuccess(
                List.of(member),
                LIMIT,
                client -> lease.set(client.lease(CellClients.CALL_TIMEOUT_MS)
                        .leaseGrant(grant)
                        .getID()))) {
            record(MapTrial.LEASE, false, startNs);
            return;
        }
        try (LeaseHolder holder = new LeaseHolder(cluster.client(member), lease.get())) {
            long count = cell.bytesPerSecond() * BURST_SECONDS / CellClients.VALUE_BYTES;
            clients.writeAtOnce(leader, (int) Math.max(1, Math.min(BURST_VALUES_MAX, count)));
            boolean hasEnded = awaitWritesAtAll(LIMIT); // each member has then applied what remains of the burst
            results.add(new MapResult(
                    store, cell, MapTrial.LEASE, hasEnded && holder.holdsLease(), holder.longestPauseSeconds()));
        }
    }

    /** A store without a majority of other members is started again at once. */
    private boolean failOver(String leader) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        cluster.kill(leader);
        if (!hasFailover()) {
            cluster.restart(leader);
        }
        List<String> members = hasFailover() ? othersThan(leader) : cluster.members();
        return record(MapTrial.FAILOVER, clients.awaitWrite(members, LIMIT), startNs);
    }

    private void catchUp(String member) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        clients.writeAtOnce(leader(), MISSED_VALUES);
        if (!clients.awaitWrite(othersThan(member), LIMIT)) {
            record(MapTrial.CATCH_UP, false, startNs);
            return;
        }
        startNs = System.nanoTime();
        cluster.restart(member);
        record(MapTrial.CATCH_UP, clients.awaitRead(member, LIMIT), startNs);
    }

    private boolean hasFailover() {
        return cluster.members().size() >= 3;
    }

    /** Returns a running member if the store names no leader. */
    private String leader() throws InterruptedException {
        for (int attempt = 0; attempt < 10 && hasFailover(); attempt++) {
            Optional<String> leader = cluster.leader();
            if (leader.isPresent()) {
                return leader.get();
            }
            TimeUnit.SECONDS.sleep(1);
        }
        return cluster.members().stream()
                .filter(cluster::isRunning)
                .findFirst()
                .orElse(cluster.members().get(0));
    }

    private List<String> othersThan(String member) {
        return cluster.members().stream().filter(each -> !each.equals(member)).toList();
    }

    private boolean record(MapTrial trial, boolean isServed, long startNs) {
        results.add(new MapResult(store, cell, trial, isServed, (System.nanoTime() - startNs) / 1e9));
        return isServed;
    }
}
