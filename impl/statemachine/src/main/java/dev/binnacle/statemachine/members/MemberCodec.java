package dev.binnacle.statemachine.members;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import java.util.List;
import java.util.Set;

/**
 * Encodes the commands that change members, and the whole table of members. A command begins with the version 1 and one
 * of the types 9, 11 to 14 and 18. The commands of a state machine share the log with them, and must begin differently.
 * Decoding throws {@link IllegalArgumentException} for malformed bytes.
 */
public final class MemberCodec {
    private static final int VERSION = 1;
    private static final int PUBLISH = 9;
    private static final int ADD = 11;
    private static final int REMOVE = 12;
    private static final int PROMOTE = 13;
    private static final int UPDATE = 14;
    private static final int REPLACE_DATA_DIR = 18;

    private MemberCodec() {}

    /** Whether the command that starts at {@code offset} is a {@link MemberCommand}. */
    public static boolean isMemberCommand(byte[] bytes, int offset) {
        return bytes.length - offset >= 2
                && bytes[offset] == VERSION
                && switch (bytes[offset + 1]) {
                    case PUBLISH, ADD, REMOVE, PROMOTE, UPDATE, REPLACE_DATA_DIR -> true;
                    default -> false;
                };
    }

    public static byte[] encode(MemberCommand command) {
        return CommandWriter.write(out -> write(out.rawByte(VERSION), command));
    }

    /** Decodes the command that starts at {@code offset} and fills the rest of {@code bytes}. */
    public static MemberCommand decode(byte[] bytes, int offset) {
        CommandReader in = afterVersion(bytes, offset);
        MemberCommand command = read(in.rawByte(), in);
        in.expectEnd();
        return command;
    }

    /** Writes the type and the fields, without the version. */
    public static CommandWriter write(CommandWriter out, MemberCommand command) {
        return switch (command) {
            case MemberCommand.AddMember add -> writeMember(out.rawByte(ADD), add.member());
            case MemberCommand.PublishMember publish -> {
                out.rawByte(PUBLISH).number(publish.memberId()).text(publish.name());
                yield out.list(publish.clientUrls(), CommandWriter::text);
            }
            case MemberCommand.UpdateMember update ->
                out.rawByte(UPDATE).number(update.memberId()).list(update.peerUrls(), CommandWriter::text);
            case MemberCommand.ReplaceDataDir replace ->
                out.rawByte(REPLACE_DATA_DIR).number(replace.memberId()).number(replace.generation());
            case MemberCommand.RemoveMember _ -> out.rawByte(REMOVE).number(command.memberId());
            case MemberCommand.PromoteMember _ -> out.rawByte(PROMOTE).number(command.memberId());
        };
    }

    /** Reads the fields of a command of this type. */
    public static MemberCommand read(int type, CommandReader in) {
        return switch (type) {
            case PUBLISH -> new MemberCommand.PublishMember(in.number(), in.text(), in.list(in::text));
            case ADD -> new MemberCommand.AddMember(readMember(in, new ClusterMember.Healing(0, false)));
            case REMOVE -> new MemberCommand.RemoveMember(in.number());
            case PROMOTE -> new MemberCommand.PromoteMember(in.number());
            case UPDATE -> new MemberCommand.UpdateMember(in.number(), in.list(in::text));
            case REPLACE_DATA_DIR -> new MemberCommand.ReplaceDataDir(in.number(), (int) in.number());
            default -> throw new IllegalArgumentException("a command of type " + type + " changes no member");
        };
    }

    /** For a database that has no format of its own for members. Unlike a command, this includes their generations. */
    public static byte[] encodeTable(MemberTable table) {
        return CommandWriter.write(out -> out.rawByte(VERSION)
                .list(
                        table.members(),
                        (writer, member) ->
                                writeMember(writer.number(member.generation()).flags(member.isHealing()), member))
                .list(table.removedIds().stream().sorted().toList(), CommandWriter::number));
    }

    public static MemberTable decodeTable(byte[] bytes) {
        CommandReader in = afterVersion(bytes, 0);
        List<ClusterMember> members =
                in.list(() -> readMember(in, new ClusterMember.Healing((int) in.number(), in.flags(1)[0])));
        List<Long> removedIds = in.list(in::number);
        in.expectEnd();
        return new MemberTable(members, Set.copyOf(removedIds));
    }

    private static CommandReader afterVersion(byte[] bytes, int offset) {
        CommandReader in = new CommandReader(bytes, offset);
        int version = in.rawByte();
        if (version != VERSION) {
            throw new IllegalArgumentException("the members have format " + version
                    + ", but this release reads only format " + VERSION + "; use a newer release");
        }
        return in;
    }

    private static CommandWriter writeMember(CommandWriter out, ClusterMember member) {
        out.number(member.memberId()).text(member.name());
        out.list(member.peerUrls(), CommandWriter::text).list(member.clientUrls(), CommandWriter::text);
        return out.flags(member.isLearner());
    }

    private static ClusterMember readMember(CommandReader in, ClusterMember.Healing healing) {
        return new ClusterMember(in.number(), in.text(), in.list(in::text), in.list(in::text), in.flags(1)[0], healing);
    }
}
