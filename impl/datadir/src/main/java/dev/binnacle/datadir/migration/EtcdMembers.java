package dev.binnacle.datadir.migration;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.binnacle.etcd.datadir.MemberChange;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.command.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The members of a cluster of etcd at one index of the log. A change that etcd refuses is in the log nevertheless, for
 * example the addition of a member with the address of another. So this class decides as etcd does when it applies the
 * entry.
 */
final class EtcdMembers {
    private final int learnersMax;
    private final Map<Long, ClusterMember> members = new TreeMap<>(Long::compareUnsigned);
    private final Set<Long> removed = new HashSet<>();
    private final Map<Long, Integer> generations = new TreeMap<>();

    EtcdMembers(int learnersMax) {
        this.learnersMax = learnersMax;
    }

    /** A change of the membership for the core, and the command for the state machine. */
    record AcceptedChange(ConfigurationChange.Kind kind, long memberId, Command command) {}

    /** Ascending by id. */
    List<ClusterMember> list() {
        return members.values().stream().map(this::withGeneration).toList();
    }

    private ClusterMember withGeneration(ClusterMember member) {
        var healing = new ClusterMember.Healing(generations.getOrDefault(member.memberId(), 0), false);
        return new ClusterMember(
                member.memberId(), member.name(), member.peerUrls(), member.clientUrls(), member.isLearner(), healing);
    }

    /** Gives the members the generations that they had before a return to etcd. */
    void loadGenerations(Map<Long, Integer> byMemberId) {
        generations.putAll(byMemberId);
    }

    long serverId(long memberId) {
        return ServerIds.of(memberId, generations.getOrDefault(memberId, 0));
    }

    EtcdMembers copy() {
        EtcdMembers copy = new EtcdMembers(learnersMax);
        copy.members.putAll(members);
        copy.removed.addAll(removed);
        copy.generations.putAll(generations);
        return copy;
    }

    void publish(MemberCommand.PublishMember publish) {
        members.computeIfPresent(
                publish.memberId(), (id, member) -> member.published(publish.name(), publish.clientUrls()));
    }

    Set<Long> removed() {
        return Set.copyOf(removed);
    }

    /** Adds a member as stored by etcd: its part for Raft, and what it has published itself. */
    ClusterMember load(long memberId, JsonObject raftAttributes, JsonObject attributes) {
        ClusterMember member = new ClusterMember(
                memberId,
                text(attributes, "name"),
                texts(raftAttributes, "peerURLs"),
                texts(attributes, "clientURLs"),
                flag(raftAttributes, "isLearner"));
        members.put(memberId, member);
        return member;
    }

    void loadRemoved(long memberId) {
        removed.add(memberId);
    }

    /** Applies a change from the log. Returns nothing if etcd refuses it. */
    Optional<AcceptedChange> apply(MemberChange change) throws IOException {
        long memberId = change.getMemberId();
        if (removed.contains(memberId)) {
            return Optional.empty();
        }
        return switch (change.getType()) {
            case ADD_VOTER, ADD_LEARNER -> {
                JsonObject json = json(change.getMemberJson());
                yield flag(json, "isPromote") ? promote(memberId) : add(memberId, json);
            }
            case REMOVE -> remove(memberId);
            case UPDATE -> update(memberId, texts(json(change.getMemberJson()), "peerURLs"));
            case UNRECOGNIZED -> throw new IOException("unknown change of the membership " + change.getTypeValue());
        };
    }

    private Optional<AcceptedChange> add(long memberId, JsonObject json) {
        boolean isLearner = flag(json, "isLearner");
        long learnerCount =
                members.values().stream().filter(ClusterMember::isLearner).count();
        if (members.containsKey(memberId)
                || isTaken(memberId, texts(json, "peerURLs"))
                || (isLearner && learnerCount >= learnersMax)) {
            return Optional.empty();
        }
        ClusterMember added = load(memberId, json, json);
        return Optional.of(new AcceptedChange(
                isLearner ? ConfigurationChange.Kind.ADD_LEARNER : ConfigurationChange.Kind.ADD_VOTER,
                memberId,
                new Command.ChangeMembers(new MemberCommand.AddMember(added))));
    }

    private Optional<AcceptedChange> promote(long memberId) {
        ClusterMember learner = members.get(memberId);
        if (learner == null || !learner.isLearner()) {
            return Optional.empty();
        }
        members.put(
                memberId, new ClusterMember(memberId, learner.name(), learner.peerUrls(), learner.clientUrls(), false));
        return Optional.of(new AcceptedChange(
                ConfigurationChange.Kind.PROMOTE,
                memberId,
                new Command.ChangeMembers(new MemberCommand.PromoteMember(memberId))));
    }

    private Optional<AcceptedChange> remove(long memberId) {
        if (members.remove(memberId) == null) {
            return Optional.empty();
        }
        removed.add(memberId);
        return Optional.of(new AcceptedChange(
                ConfigurationChange.Kind.REMOVE,
                memberId,
                new Command.ChangeMembers(new MemberCommand.RemoveMember(memberId))));
    }

    private Optional<AcceptedChange> update(long memberId, List<String> peerUrls) {
        ClusterMember member = members.get(memberId);
        if (member == null || isTaken(memberId, peerUrls)) {
            return Optional.empty();
        }
        members.put(
                memberId,
                new ClusterMember(memberId, member.name(), peerUrls, member.clientUrls(), member.isLearner()));
        return Optional.of(new AcceptedChange(
                ConfigurationChange.Kind.UPDATE,
                memberId,
                new Command.ChangeMembers(new MemberCommand.UpdateMember(memberId, peerUrls))));
    }

    /** Whether another member has one of the peer URLs. */
    private boolean isTaken(long memberId, List<String> peerUrls) {
        return members.values().stream()
                .filter(member -> member.memberId() != memberId)
                .anyMatch(member -> member.peerUrls().stream().anyMatch(peerUrls::contains));
    }

    static JsonObject json(ByteString bytes) {
        return JsonParser.parseString(bytes.toStringUtf8()).getAsJsonObject();
    }

    static String text(JsonObject json, String name) {
        JsonElement value = json.get(name);
        return value == null || value.isJsonNull() ? "" : value.getAsString();
    }

    static List<String> texts(JsonObject json, String name) {
        List<String> texts = new ArrayList<>();
        JsonElement values = json.get(name);
        if (values != null && !values.isJsonNull()) {
            values.getAsJsonArray().forEach(value -> texts.add(value.getAsString()));
        }
        return texts;
    }

    private static boolean flag(JsonObject json, String name) {
        JsonElement value = json.get(name);
        return value != null && value.getAsBoolean();
    }
}
