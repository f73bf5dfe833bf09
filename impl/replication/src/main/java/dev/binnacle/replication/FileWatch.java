package dev.binnacle.replication;

import dev.binnacle.replication.Steps.FirstStep;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.serving.Survey;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.StorageOpener;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the files of a member that waits. A volume may be mounted late or come back, and an operator may restore or
 * empty the data dir meanwhile. Owned by the worker of the member.
 */
final class FileWatch {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);

    /** Only opening the files shows whether damage inside them has passed. Each time, the delay doubles. */
    private static final Duration REOPEN_DELAY_MIN = Duration.ofSeconds(10);

    private static final Duration REOPEN_DELAY_MAX = Duration.ofHours(1);

    private final StorageOpener<?> opener;
    private final Steps steps;
    private final Clock clock;
    private final FirstStep reopen;
    private Duration reopenDelay = REOPEN_DELAY_MIN;
    private long runningId; // of the data dir of the newest run; 0 if there was none

    FileWatch(StorageOpener<?> opener, Steps steps, Clock clock, FirstStep reopen) {
        this.opener = opener;
        this.steps = steps;
        this.clock = clock;
        this.reopen = reopen;
    }

    void onRun(long dataDirId) {
        runningId = dataDirId;
    }

    void onReplacement() {
        reopenDelay = REOPEN_DELAY_MIN;
    }

    /** It ends with the steps of the member. */
    void begin(Situation situation, Survey survey) {
        watch(situation, survey, situation.own().files, clock.nowNs() + reopenDelay.toNanos());
    }

    private void watch(Situation situation, Survey survey, Findings before, long reopenNs) {
        DataLostException loss = situation.hasLost() ? situation.loss() : null;
        // The other members object to the data dir of the last run, or to an empty one.
        long formerId = loss == null || loss.isOfFiles() || runningId == 0
                ? situation.own().files.id()
                : runningId;
        steps.soon(() -> {
            Findings now = opener.look();
            boolean mayBeBack = loss != null && loss.isOfFiles();
            // Opening the files ends the survey. A generation that the leader is about to grant would be lost.
            boolean isAwaited = survey.awaitsGeneration(reopenNs);
            boolean isDue = loss != null && clock.nowNs() - reopenNs >= 0 && !isAwaited;
            boolean isUsable = loss == null ? now.action(false) != Action.TRY_AGAIN : now.canStart();
            if (isUsable && (now.id() != formerId || (mayBeBack && (isDue || !now.equals(before))))) {
                LOG.info("the files of this member may be usable again, so it opens them");
                reopenDelay = Collections.min(List.of(reopenDelay.multipliedBy(isDue ? 2 : 1), REOPEN_DELAY_MAX));
                reopen.run();
            } else {
                watch(situation, survey, now, reopenNs);
            }
        });
    }
}
