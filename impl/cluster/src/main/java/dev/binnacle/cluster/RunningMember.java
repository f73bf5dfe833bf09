package dev.binnacle.cluster;

import java.io.IOException;

/** A member from one start until its end. */
public interface RunningMember {
    boolean isAlive();

    /** Ends it at once, and waits for that. It may have ended already. */
    void kill();

    /** Its output as far as that explains a failure. */
    String recentLog() throws IOException;
}
