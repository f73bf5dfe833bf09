package dev.binnacle.mutation;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The code that the tests mutate. */
final class MutatedExample {
    private static final Logger LOG = LoggerFactory.getLogger(MutatedExample.class);

    private MutatedExample() {}

    static boolean isAdult(int age) {
        return age >= 18;
    }

    static boolean reachesZero(long start) {
        long value = start;
        while (value != 0) {
            value = value - 1;
        }
        return true;
    }

    static boolean isNumber(String text) {
        try {
            LOG.trace("{}", Long.parseLong(text));
            return true;
        } catch (NumberFormatException e) {
            throw new IllegalStateException(e);
        }
    }

    static void greet(List<String> names, Runnable afterwards) {
        for (String name : names) {
            LOG.atTrace().addKeyValue("letters", name.length() + 1).log(name.isEmpty() ? "no name" : "hello");
        }
        afterwards.run();
    }
}
