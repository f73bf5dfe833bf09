package dev.binnacle.faults.bench;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import java.io.IOException;
import java.util.List;

/** One member with many objects of the size that Kubernetes stores. */
final class LargeStoreExperiments {
    private static final int VALUE_BYTES = 3_200;
    private static final int PUTS_PER_TRANSACTION = 100;
    private static final int CHANGED_COUNT = 1_000;
    private static final int PAGE_COUNT = 200;
    private static final int KEYS_PER_PAGE = 500;

    private LargeStoreExperiments() {}

    /** Writes them, reads pages, compacts 1,000 revisions, restarts after a kill, and feeds a new member. */
    static Experiment objects(int count) {
        BenchCase fill = Experiment.caseWithoutLoad("objects-fill-" + count, "fill");
        BenchCase firstPages = Experiment.caseWithoutLoad("objects-first-pages-" + count, "list");
        BenchCase laterPages = Experiment.caseWithoutLoad("objects-later-pages-" + count, "list");
        BenchCase compact = Experiment.caseWithoutLoad("objects-compact-" + count, "compact");
        BenchCase restart = Experiment.caseWithoutLoad("objects-restart-killed-" + count, "restart");
        BenchCase join = Experiment.caseWithoutLoad("objects-join-" + count, "join");
        return new Experiment(List.of(fill, firstPages, laterPages, compact, restart, join), 1, (cluster, recorder) -> {
            recorder.recordTime(
                    fill, Metric.DURATION_MS, write(cluster.leader(), count).measuredNs() / 1e6);
            cluster.compact();
            long revision = cluster.leader().client().status().getHeader().getRevision();
            write(cluster.leader(), CHANGED_COUNT);
            readPages(cluster.leader(), 0); // for the compilers
            recorder.recordDuration(firstPages, () -> readPages(cluster.leader(), 0));
            recorder.recordDuration(laterPages, () -> readPages(cluster.leader(), revision));
            recorder.recordUsage(compact, cluster::compact);
            recorder.recordDuration(restart, () -> cluster.restart(BenchMember::kill));
            recorder.recordDuration(join, cluster::addLearnerWhileWriting);
        });
    }

    private static LoadResult write(BenchMember member, int count) throws IOException, InterruptedException {
        KVGrpc.KVStub keys = KVGrpc.newStub(member.channel());
        KubernetesObjects objects = new KubernetesObjects(VALUE_BYTES);
        return ClientLoad.runCounted(8, count / PUTS_PER_TRANSACTION, (client, number) -> {
            TxnRequest.Builder request = TxnRequest.newBuilder();
            for (long object = number * PUTS_PER_TRANSACTION; object < (number + 1) * PUTS_PER_TRANSACTION; object++) {
                request.addSuccess(BenchRequests.put(KubernetesObjects.key(object), objects.value(object)));
            }
            return ClientLoad.call(keys::txn, request.build());
        });
    }

    /** @param revision 0 as for the first page of a list, or an earlier one as for its later pages */
    private static void readPages(BenchMember member, long revision) throws IOException {
        for (int page = 0; page < PAGE_COUNT; page++) {
            int keyCount = member.keyValueStub()
                    .range(BenchRequests.getFolder(KubernetesObjects.FOLDER)
                            .setLimit(KEYS_PER_PAGE)
                            .setRevision(revision)
                            .build())
                    .getKvsCount();
            if (keyCount != KEYS_PER_PAGE) {
                throw new IOException("a page has " + keyCount + " keys instead of " + KEYS_PER_PAGE);
            }
        }
    }
}
