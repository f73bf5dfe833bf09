package dev.binnacle.store.cluster;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.List;

/** The active alarms. The list is replaced on a change, never modified. */
public final class Alarms {
    private static final byte[] EMPTY = {};

    private final StorageBackend backend;
    private List<Alarm> raised;

    public Alarms(StorageBackend backend) {
        this.backend = backend;
        List<Alarm> loaded = new ArrayList<>();
        backend.forEach(Table.ALARM, (key, value) -> loaded.add(EtcdRecordCodec.alarm(key)));
        this.raised = List.copyOf(loaded);
    }

    public List<Alarm> raised() {
        return raised;
    }

    public boolean has(Alarm.Kind kind) {
        for (Alarm alarm : raised) {
            if (alarm.kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the alarm of the command if it is active now or was deactivated; an empty list if it was already
     * inactive.
     */
    public Result change(Command.AlarmChange change) {
        Alarm alarm = change.alarm();
        boolean isKnown = raised.contains(alarm);
        if (alarm.kind() == Alarm.Kind.NONE || (!change.isRaised() && !isKnown)) {
            return new Result.Alarms(List.of());
        }
        if (change.isRaised() != isKnown) {
            List<Alarm> all = new ArrayList<>(raised);
            if (change.isRaised()) {
                all.add(alarm);
                backend.put(Table.ALARM, EtcdRecordCodec.alarm(alarm), EMPTY);
            } else {
                all.remove(alarm);
                backend.delete(Table.ALARM, EtcdRecordCodec.alarm(alarm));
            }
            raised = List.copyOf(all);
        }
        return new Result.Alarms(List.of(alarm));
    }
}
