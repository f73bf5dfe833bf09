package dev.binnacle.replication.serving;

import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/** One complete round of a survey. */
final class Replies {
    final Map<URI, ClusterMembers> replies = new TreeMap<>();

    Verdict decide(Situation situation) {
        Answers answers = new Answers();
        replies.forEach((url, reply) -> answers.replies.put(url, new Answer(url, reply, situation.own())));
        return new Verdict(situation, answers);
    }
}
