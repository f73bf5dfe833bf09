package dev.binnacle.mutation;

import dev.binnacle.mutation.worker.CheckOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Runs checks with some classes replaced. */
interface CheckExecutor {
    List<String> checkNames() throws IOException;

    /** @param replaced the code of classes by their names; all other classes are the original ones */
    CheckOutcome run(String check, Map<String, byte[]> replaced, long cpuMsMax, long idleMsMax) throws IOException;

    /** Discards all state that earlier runs may have left behind. */
    void reset();
}
