package dev.binnacle.replication.consensus;

import dev.binnacle.raft.Consensus;

/**
 * The term in which a server was when it passed a client's request to its leader. It had not voted in a later term
 * then, so it has already confirmed that leader for this request. {@link Consensus#readIndexFor} decides whether that
 * is enough.
 */
public record FollowerTerm(long serverId, long term) {}
