package dev.binnacle.faults.injection;

import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.cluster.CampaignCluster;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Adds and removes members through etcd's API, using any member that responds. */
public final class MembershipClient {
    private static final long CALL_TIMEOUT_MS = 3_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** A new member must start and catch up while the others keep the processors busy. */
    private static final long START_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final CampaignCluster cluster;

    public MembershipClient(CampaignCluster cluster) {
        this.cluster = cluster;
    }

    private interface MemberCall<T> {
        T apply(String member) throws IOException;
    }

    private <T> T callAnyMember(String operation, String excludedMember, MemberCall<T> call) throws IOException {
        return callAnyMember(operation, excludedMember, TIMEOUT_NS, call);
    }

    /**
     * Calls the members one after the other until one succeeds or the time is up, since a rejection may be temporary.
     */
    private <T> T callAnyMember(String operation, String excludedMember, long timeoutNs, MemberCall<T> call)
            throws IOException {
        long startNs = System.nanoTime();
        String lastError = "no member is running";
        while (System.nanoTime() - startNs < timeoutNs
                && !Thread.currentThread().isInterrupted()) {
            for (String member : cluster.members()) {
                if (member.equals(excludedMember) || !cluster.isRunning(member)) {
                    continue;
                }
                try {
                    return call.apply(member);
                } catch (StatusRuntimeException e) {
                    cluster.client(member).resetConnectBackoff();
                    lastError = member + ": " + ErrorClassifier.describe(e.getStatus());
                }
            }
            LockSupport.parkNanos(RETRY_INTERVAL_NS);
        }
        throw new IOException("failed to " + operation + ": " + lastError);
    }

    private List<Member> list(String member) {
        return cluster.client(member)
                .cluster(CALL_TIMEOUT_MS)
                .memberList(MemberListRequest.newBuilder().setLinearizable(true).build())
                .getMembersList();
    }

    /** Adds a member and starts it, optionally as a learner that is promoted afterwards. Returns its name. */
    public String addVoter(boolean isLearner) throws IOException {
        String name = cluster.prepareMember();
        long id = add(name, isLearner);
        cluster.startAddedMember(name);
        if (isLearner) {
            promote(name, id);
        }
        return name;
    }

    /** Adds a learner and returns its name when it has started; until then, etcd rejects further additions. */
    String addLearner() throws IOException {
        String name = cluster.prepareMember();
        long id = add(name, true);
        cluster.startAddedMember(name);
        callAnyMember("start " + name, name, START_TIMEOUT_NS, member -> {
            boolean isStarted = list(member).stream()
                    .anyMatch(knownMember ->
                            knownMember.getID() == id && !knownMember.getName().isEmpty());
            if (!isStarted) {
                throw Status.UNAVAILABLE
                        .withDescription("the member has not published its name")
                        .asRuntimeException();
            }
            return name;
        });
        return name;
    }

    /** Returns the id of the new member. */
    private long add(String name, boolean isLearner) throws IOException {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(cluster.backend().peerEndpoint(name).url())
                .setIsLearner(isLearner)
                .build();
        return callAnyMember("add " + name, "", member -> {
            for (Member knownMember : list(member)) {
                if (knownMember.getPeerURLsList().equals(request.getPeerURLsList())) {
                    return knownMember.getID(); // an earlier attempt succeeded, but its response was lost
                }
            }
            return cluster.client(member)
                    .cluster(CALL_TIMEOUT_MS)
                    .memberAdd(request)
                    .getMember()
                    .getID();
        });
    }

    private void promote(String name, long id) throws IOException {
        callAnyMember("promote " + name, name, START_TIMEOUT_NS, member -> {
            for (Member knownMember : list(member)) {
                if (knownMember.getID() == id && !knownMember.getIsLearner()) {
                    return true;
                }
            }
            cluster.client(member)
                    .cluster(CALL_TIMEOUT_MS)
                    .memberPromote(MemberPromoteRequest.newBuilder().setID(id).build());
            return true;
        });
    }

    /** Promotes learners that an aborted fault left behind, since learners do not serve requests. */
    public void promoteLearners(Set<String> except) throws IOException {
        List<Member> knownMember = callAnyMember("list members", "", this::list);
        for (Member each : knownMember) {
            if (each.getIsLearner() && !except.contains(each.getName())) {
                promote(each.getName(), each.getID());
            }
        }
    }

    /** Removes a member from the cluster and ends its process. */
    public void remove(String name) throws IOException {
        String peerUrl = cluster.backend().peerEndpoint(name).url();
        callAnyMember("remove " + name, name, member -> {
            for (Member knownMember : list(member)) {
                if (knownMember.getPeerURLsList().contains(peerUrl)) {
                    cluster.client(member)
                            .cluster(CALL_TIMEOUT_MS)
                            .memberRemove(MemberRemoveRequest.newBuilder()
                                    .setID(knownMember.getID())
                                    .build());
                }
            }
            return true;
        });
        cluster.stopRemovedMember(name);
    }

    /**
     * Requests the removal of several members from one member without waiting for the responses. Their processes keep
     * running.
     */
    void requestRemovals(String contactedMember, List<String> names) throws IOException {
        List<String> peerUrls = names.stream()
                .map(name -> cluster.backend().peerEndpoint(name).url())
                .toList();
        try {
            List<Member> knownMember = cluster.client(contactedMember)
                    .cluster(CALL_TIMEOUT_MS)
                    .memberList(MemberListRequest.getDefaultInstance())
                    .getMembersList();
            for (Member each : knownMember) {
                if (each.getPeerURLsList().stream().anyMatch(peerUrls::contains)) {
                    MemberRemoveRequest request =
                            MemberRemoveRequest.newBuilder().setID(each.getID()).build();
                    var _ = cluster.client(contactedMember)
                            .clusterFutureStub(CALL_TIMEOUT_MS)
                            .memberRemove(request);
                }
            }
        } catch (StatusRuntimeException e) {
            throw new IOException(contactedMember + ": " + ErrorClassifier.describe(e.getStatus()), e);
        }
    }

    /** Whether the member is in the member list of the first member that responds. */
    boolean isListed(String name) throws IOException {
        String peerUrl = cluster.backend().peerEndpoint(name).url();
        return callAnyMember(
                "list members",
                "",
                member -> list(member).stream()
                        .anyMatch(knownMember -> knownMember.getPeerURLsList().contains(peerUrl)));
    }
}
