package dev.binnacle.replication.serving;

import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One complete round of a survey, in which the members of the list that have no reply are silent. */
final class Replies {
    final Map<URI, ClusterMembers> replies = new TreeMap<>();
    final List<URI> callers = new ArrayList<>();

    Verdict decide(Situation situation) {
        Round round = new Round();
        round.urls.addAll(situation.own().listedUrls);
        round.callers.addAll(callers);
        var codec = PeerRpcCodec.MEMBERS.reply();
        replies.forEach((url, reply) ->
                round.add(new Answer(url, codec.decoder().apply(codec.encoder().apply(reply)), situation.own())));
        return new Verdict(situation, round);
    }
}
