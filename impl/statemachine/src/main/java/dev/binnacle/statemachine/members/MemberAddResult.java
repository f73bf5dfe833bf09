package dev.binnacle.statemachine.members;

import java.util.List;

/**
 * @param member the added member
 * @param members all members after the change
 */
public record MemberAddResult(ClusterMember member, List<ClusterMember> members) {}
