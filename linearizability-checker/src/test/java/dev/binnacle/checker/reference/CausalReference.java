package dev.binnacle.checker.reference;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The causal order of operations on registers, for one choice of the write that each read saw. */
final class CausalReference {
    private static final int INITIAL = -1;

    private final List<Call> calls;
    private final List<Integer> sources; // by operation
    private final boolean[][] before;

    private CausalReference(List<Call> calls, List<Integer> sources) {
        this.calls = calls;
        this.sources = sources;
        int size = calls.size();
        this.before = new boolean[size][size];
        for (int pair = 0; pair < size * size; pair++) {
            before[pair / size][pair % size] = calls.get(pair / size).precedesInSession(calls.get(pair % size))
                    || sources.get(pair % size) == pair / size;
        }
        for (int via = 0; via < size; via++) {
            for (int pair = 0; pair < size * size; pair++) {
                before[pair / size][pair % size] |= before[pair / size][via] && before[via][pair % size];
            }
        }
    }

    /** Returns the order for each choice. There is none if a read returned a value that was never written. */
    static Stream<CausalReference> choices(List<Call> recorded) {
        return choices(
                recorded.stream()
                        .filter(call ->
                                call.is("ok") || (call.is("info") && call.f().equals("write")))
                        .toList(),
                List.of());
    }

    private static Stream<CausalReference> choices(List<Call> calls, List<Integer> sources) {
        if (sources.size() == calls.size()) {
            return Stream.of(new CausalReference(calls, sources));
        }
        Call read = calls.get(sources.size());
        return IntStream.range(INITIAL, calls.size())
                .filter(source -> source == INITIAL
                        ? read.result() == null
                        : read.f().equals("read")
                                && writes(calls.get(source), read)
                                && Objects.equals(
                                        read.result(), calls.get(source).argument()))
                .boxed()
                .flatMap(source -> choices(
                        calls,
                        Stream.concat(sources.stream(), Stream.of(source)).toList()));
    }

    static boolean writes(Call write, Call read) {
        return write.f().equals("write") && !write.is("fail") && Objects.equals(write.key(), read.key());
    }

    boolean isValid() {
        return calls.stream()
                .noneMatch(call -> precedes(call, call)
                        || (call.f().equals("read") && calls.stream().anyMatch(write -> hasReplaced(write, call))));
    }

    boolean precedes(Call one, Call other) {
        return before[calls.indexOf(one)][calls.indexOf(other)];
    }

    /** Returns empty for the initial value. */
    Optional<Call> source(Call read) {
        int source = sources.get(calls.indexOf(read));
        return source == INITIAL ? Optional.empty() : Optional.of(calls.get(source));
    }

    /** Whether the read depends on the write, which follows the one that the read saw. */
    boolean hasReplaced(Call write, Call read) {
        return writes(write, read)
                && precedes(write, read)
                && source(read).map(source -> precedes(source, write)).orElse(true);
    }
}
