package dev.binnacle.ci;

import java.time.Duration;
import java.util.Locale;

/** The occasions on which checks run. A check has a command for each occasion that includes it. */
enum Form {
    GATE(".ci/run", 45),
    NIGHT(".ci/extended", 320),
    /** The checks of the night at their smallest sizes. */
    SHORT(".ci/extended --short", 120);

    private final String script;
    private final int minutesMax;

    Form(String script, int minutesMax) {
        this.script = script;
        this.minutesMax = minutesMax;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String command() {
        return "bash " + script;
    }

    /** One check that takes longer than this is ended, and has failed. */
    Duration timeLimit() {
        return Duration.ofMinutes(minutesMax);
    }
}
