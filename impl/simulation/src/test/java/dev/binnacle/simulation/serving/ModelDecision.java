package dev.binnacle.simulation.serving;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.Observation;
import dev.binnacle.replication.rules.ServingRules.Rule;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.serving.Survey;
import dev.binnacle.replication.serving.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A decision of the model with the state in which it was made, which the real survey can be put into. */
final class ModelDecision {
    private final String line;
    private final Fields fields;
    private final List<Fields> members;
    private boolean hasAskedPending;

    ModelDecision(String line) {
        List<Fields> parts = Stream.of(line.split("\\|", -1)).map(Fields::parse).toList();
        this.line = line;
        this.fields = parts.getFirst();
        this.members = parts.subList(1, parts.size());
    }

    MemberState state() {
        return MemberState.valueOf(fields.text("state"));
    }

    Intent intent() {
        return Intent.valueOf(fields.text("intent"));
    }

    Rule rule() {
        return new Rule(Observation.valueOf(fields.text("observation")), Action.valueOf(fields.text("action")));
    }

    boolean needsMemory() {
        return fields.holds("needsMemory");
    }

    /** Says how the code decides otherwise, if it does. The model may also await an answer that no rule reads. */
    Optional<String> difference() throws StartException {
        Optional<String> ofCode = ofCode();
        boolean isNeedless = !fields.text("pending").isEmpty() && !hasAskedPending;
        return isNeedless || ofCode.equals(ofModel())
                ? Optional.empty()
                : Optional.of(intent() + " model " + ofModel() + " code " + ofCode + ": " + line);
    }

    /** Empty if the member asks on, because an answer is pending. */
    private Optional<String> ofModel() {
        boolean asksOn = !fields.text("pending").isEmpty()
                && List.of(Action.ASK, Action.WAIT, Action.EXIT).contains(rule().action());
        return asksOn ? Optional.empty() : Optional.of(state() + " " + rule());
    }

    /** The last verdict of a real survey, once it has all answers that are not pending. */
    private Optional<String> ofCode() throws StartException {
        ManualClock clock = new ManualClock();
        List<ModelMember> all = members.stream()
                .map(each -> new ModelMember(each, fields, members, clock))
                .toList();
        ModelMember asker = all.get(fields.number("member") - 1);
        Situation situation = asker.situation(fields.text("state"), fields.text("intent"));
        Callers callers = new Callers();
        callers.add(ModelMember.urlsOf(callersOf(asker, all)));
        FakeTransport transport = new FakeTransport(clock);
        List<Verdict> verdicts = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        new Survey(
                        () -> situation,
                        callers,
                        () -> transport,
                        new Worker(new ManualExecutor(clock), failures::add),
                        verdicts::add)
                .beginRound();
        clock.settle();
        for (List<SentRequest> open = transport.takeRequests(); !open.isEmpty(); open = transport.takeRequests()) {
            for (SentRequest request : open) {
                respond(request, asker, all);
            }
            clock.settle();
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(line, failures.getFirst());
        }
        return verdicts.reversed().stream().findFirst().map(last -> situation.state() + " " + last.rule());
    }

    /** A member with peers hears of those that refuse it. */
    private static List<Integer> callersOf(ModelMember asker, List<ModelMember> all) {
        boolean hasPeers = asker.fields().number("history") != 0
                && asker.fields().set("voters").size() > 1;
        return all.stream()
                .filter(other ->
                        hasPeers ? asker.fields().set("voters").contains(other.number()) : other.calls(asker.number()))
                .map(ModelMember::number)
                .filter(number -> number != asker.number())
                .toList();
    }

    private void respond(SentRequest request, ModelMember asker, List<ModelMember> all) throws StartException {
        ModelMember receiver = all.stream()
                .filter(each -> each.number() != asker.number()
                        && Members.peerUrl(each.number()).equals(request.receiver()))
                .findFirst()
                .orElse(null);
        if (receiver == null) {
            request.lose();
        } else if (fields.set("pending").contains(receiver.number())) {
            hasAskedPending = true;
        } else {
            receiver.answer().ifPresentOrElse(reply -> request.answer(PeerRpcCodec.MEMBERS, reply), request::lose);
        }
    }

    @Override
    public String toString() {
        return line;
    }
}
