package dev.binnacle.config;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Which features of {@code --feature-gates} are on. */
public final class FeatureGates {
    /** etcd's features, with the reason if one cannot be switched here. */
    public enum Gate {
        CompactHashCheck(Stage.ALPHA, null),
        FastLeaseKeepAlive(Stage.BETA, "leases are always renewed without waiting for entries to be applied"),
        InitialCorruptCheck(Stage.ALPHA, null),
        LeaseCheckpoint(Stage.ALPHA, "a new leader grants every lease its full time again, as etcd does without it"),
        LeaseCheckpointPersist(Stage.ALPHA, "see LeaseCheckpoint"),
        PriorityRequest(Stage.ALPHA, "an overloaded member rejects requests before they wait, so none needs priority"),
        SetMemberLocalAddr(Stage.ALPHA, "the system chooses the local address of connections to other members"),
        StopGRPCServiceOnDefrag(Stage.ALPHA, "reads continue while the database is defragmented"),
        TxnModeWriteWithSharedBuffer(Stage.BETA, "transactions read the current state without copying it");

        private final Stage stage;
        private final @Nullable String reason;

        Gate(Stage stage, @Nullable String reason) {
            this.stage = stage;
            this.reason = reason;
        }

        public Stage stage() {
            return stage;
        }

        /** Why the gate has no effect; nothing if it has one. */
        Optional<String> reasonForNoEffect() {
            return Optional.ofNullable(reason);
        }

        boolean isOnByDefault() {
            return stage == Stage.BETA;
        }
    }

    /** The maturity of a feature; there is a gate for all features of a stage, such as {@code AllAlpha}. */
    public enum Stage {
        ALPHA("AllAlpha"),
        BETA("AllBeta");

        private final String gate;

        Stage(String gate) {
            this.gate = gate;
        }

        public String gate() {
            return gate;
        }
    }

    private final Map<Gate, Boolean> states;
    private final Map<Stage, Boolean> stages;

    private FeatureGates(Map<Gate, Boolean> states, Map<Stage, Boolean> stages) {
        this.states = states;
        this.stages = stages;
    }

    public boolean isOn(Gate gate) {
        return states.getOrDefault(gate, stages.getOrDefault(gate.stage, gate.isOnByDefault()));
    }

    /** Whether the gate of the whole stage is on. */
    public boolean isOn(Stage stage) {
        return stages.getOrDefault(stage, false);
    }

    /**
     * @param text {@code A=true,B=false}; of two values for a feature the last counts
     * @param warnings receives the gates that are set and have no effect
     */
    static FeatureGates parse(String text, List<String> warnings) throws ConfigException {
        Map<Gate, Boolean> states = new EnumMap<>(Gate.class);
        Map<Stage, Boolean> stages = new EnumMap<>(Stage.class);
        for (String part : text.split(",", -1)) {
            if (part.isBlank()) {
                continue;
            }
            String[] pair = part.split("=", 2);
            String name = pair[0].strip();
            Optional<Boolean> state = pair.length < 2 ? Optional.empty() : FlagValues.parseBool(pair[1].strip());
            Optional<Gate> gate = find(Gate.values(), Gate::name, name);
            Optional<Stage> stage = find(Stage.values(), Stage::gate, name);
            if (state.isEmpty() || (gate.isEmpty() && stage.isEmpty())) {
                throw invalid(part);
            }
            gate.ifPresent(known -> states.put(known, state.get()));
            stage.ifPresent(known -> stages.put(known, state.get()));
        }
        FeatureGates gates = new FeatureGates(states, stages);
        gates.check(warnings);
        return gates;
    }

    private static <T> Optional<T> find(T[] all, Function<T, String> nameOf, String name) {
        return Arrays.stream(all)
                .filter(each -> nameOf.apply(each).equals(name))
                .findFirst();
    }

    private static ConfigException invalid(String part) {
        String names =
                String.join(", ", Arrays.stream(Gate.values()).map(Gate::name).toList());
        return new ConfigException(
                ConfigException.USAGE,
                "invalid value \"" + part + "\" for flag --feature-gates: it is a list of Name=true or Name=false"
                        + " with the names " + names + ", AllAlpha, AllBeta");
    }

    private void check(List<String> warnings) throws ConfigException {
        if (isOn(Gate.LeaseCheckpointPersist) && !isOn(Gate.LeaseCheckpoint)) {
            throw ConfigException.invalid(
                    "--feature-gates: LeaseCheckpointPersist requires LeaseCheckpoint; turn on both or none");
        }
        states.forEach((gate, isOn) -> {
            if (isOn != gate.isOnByDefault()) {
                gate.reasonForNoEffect()
                        .ifPresent(reason -> warnings.add(String.format(
                                Locale.ROOT, "the feature gate %s=%s has no effect: %s", gate, isOn, reason)));
            }
        });
    }
}
