package dev.binnacle.node;

import dev.binnacle.config.EtcdVersion;
import dev.binnacle.config.JsonString;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.transport.PeerHttpResponse;
import java.time.Instant;
import java.util.List;

/** The HTTP endpoints of the peer port, which tools for etcd read. */
final class PeerHttpEndpoints {
    private PeerHttpEndpoints() {}

    static PeerHttpResponse get(MemberApi member, Instant now, String pathAndQuery) {
        String path = pathAndQuery.split("\\?", 2)[0];
        return switch (path) {
            case "/members" -> PeerHttpResponse.json(200, json(member.view().members()));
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

    /** The response to {@code GET /members} on the peer port. */
    private static String json(List<ClusterMember> members) {
        StringBuilder json = new StringBuilder("[");
        for (ClusterMember member : members) {
            json.append(json.length() > 1 ? "," : "")
                    .append("{\"id\":")
                    .append(Long.toUnsignedString(member.memberId()))
                    .append(",\"peerURLs\":")
                    .append(JsonString.ofAll(member.peerUrls()));
            if (member.isLearner()) {
                json.append(",\"isLearner\":true");
            }
            if (!member.name().isEmpty()) {
                json.append(",\"name\":").append(JsonString.of(member.name()));
            }
            if (!member.clientUrls().isEmpty()) {
                json.append(",\"clientURLs\":").append(JsonString.ofAll(member.clientUrls()));
            }
            json.append('}');
        }
        return json.append("]\n").toString();
    }
}
