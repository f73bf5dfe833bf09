package dev.binnacle.replication.lineage;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which leaders have written which parts of a log, including its compacted part. A member may have lost the marks of
 * some terms, and an excerpt leaves terms out.
 *
 * @param spans ascending
 * @param commitIndex the entries up to this one are known to be committed
 */
public record Lineage(List<TermSpan> spans, long commitIndex) {
    public static final Lineage UNKNOWN = new Lineage(List.of(), 0);

    /** A member remembers so many terms that have entries. */
    static final int SPAN_COUNT_MAX = 1_024;

    static final long NO_DIFFERENCE = Long.MAX_VALUE;
    private static final TermSpan NO_SPAN = new TermSpan(0, TermSpan.UNKNOWN_MARK, 0, 0);

    public Lineage {
        spans = List.copyOf(spans.subList(Math.max(0, spans.size() - SPAN_COUNT_MAX), spans.size()));
    }

    /** An empty log has the term 0 and the index 0. */
    public TermSpan newest() {
        return spans.isEmpty() ? NO_SPAN : spans.getLast();
    }

    /**
     * Says why Raft must not bring the two logs together: they have diverged, or nobody can tell.
     *
     * @param isWhole false if {@code other} is an excerpt
     */
    public Optional<String> divergenceFrom(Lineage other, boolean isWhole) {
        long index = firstDifference(other);
        long sharedIndex = Math.min(commitIndex, other.commitIndex);
        if (index <= sharedIndex) {
            return Optional.of("have committed different entries at index " + index);
        }
        for (TermSpan theirs : other.spans) {
            for (TermSpan ours : spans) {
                if (ours.isOfOtherElection(theirs)) {
                    return Optional.of("have entries from different elections of term " + ours.term());
                }
            }
        }
        TermSpan ours = spanAt(sharedIndex);
        TermSpan theirs = other.spanAt(sharedIndex);
        TermSpan marked = ours.isMarked() ? ours : theirs;
        boolean isUnknown = (ours.isMarked() ? theirs : ours).mark() == TermSpan.UNKNOWN_MARK
                && (isWhole || !theirs.equals(NO_SPAN));
        return marked.isMarked() && isUnknown && !sharesElection(other, marked.term())
                ? Optional.of("cannot compare their entry " + sharedIndex + ", because one of them has lost its mark,"
                        + " with a part of its log or with the file member/lineage")
                : Optional.empty();
    }

    private TermSpan spanAt(long index) {
        for (int i = spans.size() - 1; i >= 0; i--) {
            if (spans.get(i).contains(index)) {
                return spans.get(i);
            }
        }
        return NO_SPAN;
    }

    /** Whether both logs have the mark of one election, of this term or a later one. They are equal up to there. */
    public boolean sharesElection(Lineage other, long termMin) {
        return other.spans.stream()
                .filter(theirs -> theirs.isMarked() && theirs.term() >= termMin)
                .anyMatch(theirs ->
                        spans.stream().anyMatch(ours -> ours.term() == theirs.term() && ours.mark() == theirs.mark()));
    }

    /** The first entry of the oldest marked term, which all logs of a cluster have; 0 if there is none. */
    public long firstMarkedIndex() {
        return spans.stream()
                .filter(TermSpan::isMarked)
                .findFirst()
                .orElse(NO_SPAN)
                .firstIndex();
    }

    /** The last entry that both logs have, as far as their terms and marks tell. */
    long lastSharedIndex(Lineage other) {
        long index = Math.min(
                firstDifference(other) - 1,
                Math.min(newest().lastIndex(), other.newest().lastIndex()));
        for (TermSpan theirs : other.spans) {
            for (TermSpan ours : spans) {
                if (ours.isOfOtherElection(theirs)) {
                    index = Math.min(index, Math.min(ours.firstIndex(), theirs.firstIndex()) - 1);
                }
            }
        }
        return index;
    }

    /** The lowest index at which the logs are known to have different terms. It uses that terms never fall in a log. */
    long firstDifference(Lineage other) {
        long index = NO_DIFFERENCE;
        for (TermSpan theirs : other.spans) {
            for (TermSpan ours : spans) {
                TermSpan later = ours.term() > theirs.term() ? ours : theirs;
                TermSpan earlier = ours.term() > theirs.term() ? theirs : ours;
                if (later.term() != earlier.term() && later.firstIndex() <= earlier.lastIndex()) {
                    index = Math.min(index, later.firstIndex());
                }
            }
        }
        return index;
    }

    /**
     * The newest terms, and those of the commit index and of {@code index}. Of two members that exchange excerpts, the
     * one that has committed more can look up the other's last committed entry.
     */
    public Lineage excerpt(int newestCount, long index) {
        List<TermSpan> chosen = new ArrayList<>();
        for (int i = 0; i < spans.size(); i++) {
            TermSpan span = spans.get(i);
            if (i >= spans.size() - newestCount || span.contains(commitIndex) || span.contains(index)) {
                chosen.add(span);
            }
        }
        return new Lineage(chosen, commitIndex);
    }

    /** Without the entries after {@code index}. */
    Lineage through(long index) {
        List<TermSpan> kept = spans.stream()
                .filter(span -> span.firstIndex() <= index)
                .map(span -> span.through(Math.min(index, span.lastIndex())))
                .toList();
        return new Lineage(kept, Math.min(index, commitIndex));
    }

    /** The lineage of a snapshot of this log, which may end before or after what this one knows. */
    Lineage ofSnapshot(long index, long term) {
        if (index == 0) {
            return UNKNOWN;
        }
        Lineage known = through(index);
        TermSpan last = known.newest();
        if (last.term() == term) {
            return new Lineage(known.extendedTo(index).spans, index);
        }
        boolean leadsThere = last.term() < term && last.lastIndex() < index;
        TermSpan end = new TermSpan(term, TermSpan.UNKNOWN_MARK, index, index);
        return new Lineage((leadsThere ? known : UNKNOWN).with(end).spans, index);
    }

    Lineage with(TermSpan next) {
        return new Lineage(Stream.concat(spans.stream(), Stream.of(next)).toList(), commitIndex);
    }

    /** The newest term ends at {@code index}. */
    Lineage extendedTo(long index) {
        if (spans.isEmpty()) {
            return this;
        }
        List<TermSpan> extended = new ArrayList<>(spans);
        extended.set(spans.size() - 1, newest().through(index));
        return new Lineage(extended, commitIndex);
    }

    /** Later releases may append fields. */
    public byte[] encode() {
        return CommandWriter.write(out -> out.number(commitIndex)
                .list(
                        spans,
                        (writer, span) -> writer.number(span.term())
                                .number(span.mark())
                                .number(span.firstIndex())
                                .number(span.lastIndex() - span.firstIndex())));
    }

    /** Returns nothing if the bytes end at {@code offset}, or are malformed. */
    public static Optional<Lineage> decode(byte[] bytes, int offset) {
        CommandReader in = new CommandReader(bytes, Math.min(offset, bytes.length));
        if (in.isAtEnd()) {
            return Optional.empty();
        }
        try {
            long commitIndex = in.number();
            return Optional.of(new Lineage(in.list(() -> readSpan(in)), commitIndex));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static TermSpan readSpan(CommandReader in) {
        long term = in.number();
        long mark = in.number();
        long firstIndex = in.number();
        return new TermSpan(term, mark, firstIndex, firstIndex + in.number());
    }
}
