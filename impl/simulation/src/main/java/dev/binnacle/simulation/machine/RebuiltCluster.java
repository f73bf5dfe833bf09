package dev.binnacle.simulation.machine;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.spec.invariant.InvariantViolation;
import io.grpc.Status;
import java.util.List;

/**
 * The end of some runs: an operator empties a majority of the machines while the others are off, so that they begin a
 * new cluster. Later the former members run again for a while. RebuiltClusterKept: they do not stop a new cluster that
 * has acknowledged a write.
 */
public final class RebuiltCluster {
    /** How long the former members are off. */
    public static final int OFF_MS = 30_000;

    private final List<Machine> rebuilt;
    private final List<Machine> former;
    private boolean hasWrite;

    /** @param machines the founders of the cluster, which must still be all of its members */
    public RebuiltCluster(List<Machine> machines) {
        int majority = machines.size() / 2 + 1;
        this.rebuilt = machines.subList(0, majority);
        this.former = machines.subList(majority, machines.size());
    }

    public void begin() {
        rebuilt.get(0).context().state().end();
        former.forEach(machine -> machine.crashFor(OFF_MS));
        rebuilt.forEach(machine -> machine.wipe(Machine.Loss.DATA_DIR, 0));
    }

    /** Sends a write to the new cluster, and returns whether an earlier one was acknowledged. */
    public boolean write() {
        if (!hasWrite && serves()) {
            ClientCall<PutRequest> call = rebuilt.get(0)
                    .call(KVGrpc.getPutMethod(), Caller.ROOT, new ClientCall.Listener<>() {
                        @Override
                        public void onMessage(PutResponse response) {
                            hasWrite = true;
                        }

                        @Override
                        public void onClose(Status status) {}
                    });
            call.send(PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("rebuilt"))
                    .build());
            call.halfClose();
        }
        return hasWrite;
    }

    public void switchFormerMembersOff() {
        if (hasWrite && !serves()) {
            throw new InvariantViolation("RebuiltClusterKept", "a former member has stopped the new cluster");
        }
        former.forEach(Machine::switchOff);
    }

    public boolean serves() {
        return rebuilt.stream().allMatch(Machine::acceptsCalls);
    }
}
