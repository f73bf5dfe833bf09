package dev.binnacle.spec.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers the reads of clients and the requests of followers in a trace, in the order of their start. */
final class TracedReads {
    /** The number of a read that never started. */
    static final int UNKNOWN = -1;

    private record Name(long member, boolean isOfClient, String id) {}

    private final Map<Name, Integer> numbers = new HashMap<>();
    private int count;

    /** A member uses the ids of its clients' reads again. */
    int startOfClient(long member, String id) {
        numbers.put(new Name(member, true, id), count);
        return count++;
    }

    int startOfFollower(long member, String id) {
        numbers.put(new Name(member, false, id), count);
        return count++;
    }

    int ofClient(long member, String id) {
        return numbers.getOrDefault(new Name(member, true, id), UNKNOWN);
    }

    int ofFollower(long member, String id) {
        return numbers.getOrDefault(new Name(member, false, id), UNKNOWN);
    }

    /** Whether the line receives this index as the reply to a request that was first sent after the read started. */
    boolean isAnsweredBy(TraceLine line, String readId, String index) {
        List<String> reply = line.message();
        return line.isReceipt()
                && reply.get(0).equals("read-index-reply")
                && reply.get(5).equals(index)
                && ofClient(line.member(), readId) < ofFollower(line.member(), reply.get(4));
    }
}
