package dev.binnacle.node.peer;

import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.request.ResponseCallback;
import java.util.List;

/** What this member knows and decides about the data dirs of the others. */
public interface DataDirApi {
    /** As {@link dev.binnacle.transport.PeerHandler#introductionFor}. */
    byte[] introductionFor(long memberId);

    /** As {@link dev.binnacle.transport.PeerHandler#admits}. */
    boolean admits(long memberId, byte[] introduction);

    /** As {@link dev.binnacle.datadir.DataDirRecord#history}. */
    long history();

    /** Sees the receiver of each message of Raft. */
    void onMessageFor(long serverId);

    /** Serves {@link PeerRpcCodec#REPLACE_DATA_DIR}. The result is the members after the change. */
    void replaceDataDir(long memberId, boolean isKnownToOther, ResponseCallback<List<ClusterMember>> callback);
}
