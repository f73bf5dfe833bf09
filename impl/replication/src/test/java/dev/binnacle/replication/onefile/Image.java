package dev.binnacle.replication.onefile;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.LogPosition;
import java.util.List;
import java.util.stream.Stream;

/** A state at one position of the log. The same bytes are its file and its snapshot. */
public record Image(AppliedState applied, List<byte[]> entries) {
    public static final Image EMPTY = new Image(AppliedState.EMPTY, List.of());

    public LogPosition position() {
        return new LogPosition(applied.index(), applied.term());
    }

    public byte[] encode() {
        return CommandWriter.write(out -> {
            out.number(applied.index())
                    .number(applied.term())
                    .bytes(MemberCodec.encodeTable(applied.table()))
                    .number(entries.size());
            entries.forEach(out::bytes);
        });
    }

    public static Image decode(byte[] bytes, int offset) {
        CommandReader in = new CommandReader(bytes, offset);
        AppliedState applied = new AppliedState(in.number(), in.number(), MemberCodec.decodeTable(in.bytes()));
        return new Image(applied, Stream.generate(in::bytes).limit(in.number()).toList());
    }
}
