package dev.binnacle.replication.peer;

import dev.binnacle.raft.Message;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.Responder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The peer port of a member that does not run. It only says what the member has. */
public record WaitingMemberHandler(Supplier<ClusterMembers> answer, Consumer<byte[]> callers) implements PeerHandler {
    /** For a transport that only sends requests. */
    public static final PeerHandler NONE =
            new WaitingMemberHandler(() -> ClusterMembers.ofEmptyMember(Sender.UNKNOWN), introduction -> {});

    @Override
    public void onCall(byte[] introduction) {
        callers.accept(introduction);
    }

    @Override
    public void onRequest(long fromMemberId, int method, byte[] body, Responder responder) {
        if (method == PeerRpcCodec.MEMBERS.method()) {
            PeerRpcCodec.MEMBERS.serve(body, (nothing, callback) -> callback.succeed(answer.get()), responder);
        } else {
            responder.refuse("this member is still starting");
        }
    }

    @Override
    public PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body) {
        return PeerHttpResponse.text(503, "starting\n");
    }

    @Override
    public void onMessage(Message message) {}

    @Override
    public void onUnreachable(long memberId) {}

    /** A refusal would tell the other member that it was removed. */
    @Override
    public boolean acceptsMember(long memberId) {
        return true;
    }
}
