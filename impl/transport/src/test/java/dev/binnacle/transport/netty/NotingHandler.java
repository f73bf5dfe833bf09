package dev.binnacle.transport.netty;

import dev.binnacle.raft.Message;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerHttpResponse;
import dev.binnacle.transport.Responder;
import java.util.ArrayList;
import java.util.List;

/** Notes the calls of a transport that runs on the thread of the test. It answers each request with its body. */
final class NotingHandler implements PeerHandler {
    final List<String> calls = new ArrayList<>();
    boolean acceptsMembers = true;
    int memberCheckCount;

    @Override
    public void onMessage(Message message) {
        calls.add("message of " + message.from());
    }

    @Override
    public void onRequest(long fromMemberId, int method, byte[] body, Responder responder) {
        responder.succeed(body);
    }

    @Override
    public PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body) {
        return PeerHttpResponse.text(200, "");
    }

    @Override
    public void onUnreachable(long memberId) {
        calls.add("unreachable " + memberId);
    }

    @Override
    public boolean acceptsMember(long memberId) {
        memberCheckCount++;
        return acceptsMembers;
    }

    @Override
    public void onRefused(long byMemberId, HandshakeRefusal reason) {
        calls.add("refused: " + reason);
    }
}
