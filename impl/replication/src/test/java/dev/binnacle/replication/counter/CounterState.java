package dev.binnacle.replication.counter;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.LogPosition;

/** All that a counter stores. The same bytes are its file and its snapshot. */
record CounterState(AppliedState applied, long value) {
    static final CounterState EMPTY = new CounterState(AppliedState.EMPTY, 0);

    LogPosition position() {
        return new LogPosition(applied.index(), applied.term());
    }

    byte[] encode() {
        return CommandWriter.write(out -> out.number(applied.index())
                .number(applied.term())
                .bytes(MemberCodec.encodeTable(applied.table()))
                .number(value));
    }

    static CounterState decode(byte[] bytes) {
        CommandReader in = new CommandReader(bytes, 0);
        return new CounterState(
                new AppliedState(in.number(), in.number(), MemberCodec.decodeTable(in.bytes())), in.number());
    }
}
