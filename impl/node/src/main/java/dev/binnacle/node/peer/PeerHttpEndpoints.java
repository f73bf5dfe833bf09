package dev.binnacle.node.peer;

import dev.binnacle.config.EtcdVersion;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.transport.PeerHttpResponse;
import java.time.Instant;

/** The HTTP endpoints of the peer port, which tools for etcd read. */
final class PeerHttpEndpoints {
    private PeerHttpEndpoints() {}

    static PeerHttpResponse get(MemberApi member, Instant now, String pathAndQuery) {
        String path = pathAndQuery.split("\\?", 2)[0];
        return switch (path) {
            case "/members" ->
                PeerHttpResponse.json(200, PeerRpcCodec.json(member.view().members()));
            case "/version" ->
                PeerHttpResponse.json(200, EtcdVersion.json(member.view().clusterVersion()));
            case "/raft/probing" -> PeerHttpResponse.text(200, "{\"OK\":true,\"Now\":\"" + now + "\"}\n");
            case "/downgrade/enabled" ->
                member.leaderId() == 0
                        ? PeerHttpResponse.text(500, "failed linearized read: there is no leader\n")
                        : PeerHttpResponse.text(
                                200,
                                String.valueOf(!member.view().downgradeTarget().isEmpty()));
            default -> PeerHttpResponse.text(404, "404 page not found\n");
        };
    }
}
