package dev.binnacle.simulation.conformance;

import dev.binnacle.etcd.api.AlarmMember;
import dev.binnacle.etcd.api.AlarmType;
import java.util.ArrayList;
import java.util.List;

/**
 * All that the client knows about the cluster.
 *
 * @param alarms those that it has raised
 * @param keyCount of the keys that the requests of this run use
 */
record ClusterModel(ModelKeySpace keySpace, ModelPermissions permissions, List<AlarmMember> alarms, int keyCount) {
    static ClusterModel empty(int keyCount) {
        ModelKeySpace keySpace = new ModelKeySpace();
        return new ClusterModel(keySpace, new ModelPermissions(keySpace), new ArrayList<>(), keyCount);
    }

    void requireNoAlarm(boolean needsSpace) {
        ExpectedError.throwIf(has(AlarmType.CORRUPT), "corrupt cluster");
        ExpectedError.throwIf(needsSpace && has(AlarmType.NOSPACE), ModelKeySpace.NO_SPACE);
    }

    private boolean has(AlarmType type) {
        return alarms.stream().anyMatch(alarm -> alarm.getAlarm() == type);
    }
}
