package dev.binnacle.etcd.service;

import dev.binnacle.etcd.memory.Reservation;
import java.util.function.IntConsumer;

/** Ends a read that exceeds the slice of its thread, or whose client has gone. */
final class ReadMeter implements IntConsumer {
    private final Reservation call;
    private long remainingWork;

    static final class Ended extends RuntimeException {
        Ended() {
            super(null, null, false, false);
        }
    }

    ReadMeter(long workMax, Reservation call) {
        this.remainingWork = workMax;
        this.call = call;
    }

    @Override
    public void accept(int work) {
        remainingWork -= work;
        if (remainingWork < 0 || call.isAbandoned()) {
            throw new Ended();
        }
    }
}
