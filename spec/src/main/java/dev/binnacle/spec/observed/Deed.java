package dev.binnacle.spec.observed;

import java.util.List;

/** Something that a member does in a step, besides changing its state. Members are numbered from 1. */
public sealed interface Deed {
    record RequestVote(int term, int lastIndex, int lastTerm) implements Deed {}

    record GrantVote(int term, int candidate) implements Deed {}

    /** @param entries has the previous entry of the request as its base */
    record SendEntries(int term, LogTerms entries, int commitIndex) implements Deed {}

    record Acknowledge(int term, int index) implements Deed {}

    record SendSnapshot(int lastIndex, int lastTerm) implements Deed {}

    /** A message that promises nothing, such as a refusal or a pre-vote. It may carry the commit index. */
    record SendOther() implements Deed {}

    /** @param value identifies the write */
    record Apply(int index, String value) implements Deed {}

    /** The member gets a write from a client. */
    record Propose(String value) implements Deed {}

    /** @param values of all writes that the state machine has after the step, in their order */
    record Hold(List<String> values) implements Deed {}

    /** The state machine is known to begin again after this entry. */
    record Resume(int index) implements Deed {}

    /** @param baseIndex of the log afterwards; the snapshot may have later entries too */
    record TakeSnapshot(int baseIndex) implements Deed {}

    /** @param message what its sender has done */
    record Receive(int term, Deed message) implements Deed {}

    record BeginRead(String id) implements Deed {}

    record AnswerRead(String id, int index) implements Deed {}

    /** @param feature that the model cannot follow, such as "joint consensus" */
    record Use(String feature) implements Deed {}
}
