package dev.binnacle.replication.peer;

import dev.binnacle.raft.Message;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.Responder;

/** Refuses everything: for a transport that only sends requests. */
public final class RejectingHandler implements PeerHandler {
    @Override
    public void onMessage(Message message) {}

    @Override
    public void onRequest(long fromMemberId, int method, byte[] body, Responder responder) {
        responder.refuse("this member is still starting");
    }

    @Override
    public PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body) {
        return PeerHttpResponse.text(503, "starting\n");
    }

    @Override
    public void onUnreachable(long memberId) {}

    @Override
    public boolean acceptsMember(long memberId) {
        return false;
    }
}
