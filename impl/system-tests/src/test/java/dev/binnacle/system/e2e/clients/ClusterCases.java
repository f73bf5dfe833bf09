package dev.binnacle.system.e2e.clients;

import static dev.binnacle.system.e2e.clients.Outcome.ERROR;
import static dev.binnacle.system.e2e.clients.Outcome.GOES_ON;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Refusals and procedures that need three members. The programs know only the member that is affected. */
final class ClusterCases {
    private ClusterCases() {}

    static void noLeader(Trial trial) throws Exception {
        var patient = trial.programs().watch("patient");
        var strict = trial.programs(0, "", Driver::canRequireLeader)
                .beginWatch("strict", trial.write("strict", 1), true)
                .established();
        var witness = Trial.witness(trial.plainClient(0).withHeader("hasleader", "true"), "strict");
        isolateFirst(trial);
        witness.requireEnd(Refusal.NO_LEADER, "no leader");
        strict.expectError("no leader");
        trial.expectNoSpinning();
        resume(trial.members);
        patient.expect(GOES_ON);
    }

    static void timeout(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        isolateFirst(trial);
        var puts = programs.put("k");
        trial.expectNoSpinning();
        // This put begins a second after theirs, so theirs have timed out when it has.
        trial.plainClient(0).start(Request.put("k", 1)).requireEnd(Refusal.TIMEOUT, "timed out|deadline exceeded");
        resume(trial.members);
        puts.expect(ERROR, GOES_ON);
        held.expect(GOES_ON);
    }

    /** Pauses the two other members. They also resume after a failure, so that the clean-up need not wait. */
    private static void isolateFirst(Trial trial) throws Exception {
        trial.atEnd(() -> trial.members.signal("CONT", 1, 2));
        trial.members.signal("STOP", 1, 2);
    }

    private static void resume(Members members) throws Exception {
        members.signal("CONT", 0, 1, 2);
        members.awaitServing(members.members());
    }

    /** With authentication, because a restart also ends the member's tokens. */
    static void stopped(Trial trial) throws Exception {
        trial.enableAuthentication("ann");
        var held = trial.programs(0, "ann").hold("ann");
        var witness = Trial.witness(trial.plainClient(0).logIn("ann"), "ann/k");
        trial.members.stop(0);
        held.watches().write(1);
        trial.members.start(0);
        trial.members.awaitServing(0);
        held.expect(GOES_ON);
        witness.requireEnd(Refusal.STOPPED, "server stopped");
    }

    static void diskHangs(Trial trial) throws Exception {
        int member = trial.members.leader() == 0 ? 1 : 0;
        var held = trial.programs(member, "").hold("app");
        var witness = Trial.witness(trial.plainClient(member), "unused");
        String syncs = "fsync,fdatasync,msync";
        List<String> command = List.of(
                "strace",
                "-f",
                "--trace=" + syncs,
                "--inject=" + syncs + ":delay_enter=300s",
                "--attach=" + trial.members.process(member).pid());
        ManagedProcess hang = ManagedProcess.start(command, Map.of(), trial.members.logOf("strace"));
        trial.atEnd(hang::kill);
        hang.awaitLog(trial.members.logOf("strace"), Waits.PATIENCE, "attached");
        witness.readAll(); // gRPC reports the end only after the progress notification before it
        Waits.until("the member ends its streams", () -> {
            held.watches().write(1);
            return Waits.atMost(Duration.ofMillis(500), witness::hasEnded);
        });
        witness.requireEnd(Refusal.DISK_HANGS, "disk");
        trial.expectNoSpinning();
        hang.kill();
        held.expect(GOES_ON);
    }

    /**
     * The majority fails during logins. If only the leader failed, a login could wait for the next one, and succeed.
     * Go's client logs in for its new watch stream.
     */
    static void tryAgain(Trial trial) throws Exception {
        trial.enableAuthentication("ann");
        Programs ann = trial.programs(0, "ann");
        ann.get("ann/k").expect(GOES_ON);
        long revision = trial.write("ann/k", 1);
        var login = new Request<>(AuthGrpc.getAuthenticateMethod(), PlainClient.credentialsOf("ann"));
        PlainClient plain = trial.plainClient(0).logIn("ann");
        isolateFirst(trial);
        var witness = plain.start(login);
        var watches = ann.beginWatch("ann/k", revision, false);
        var logins = ann.call(login);
        witness.requireEnd(Refusal.TRY_AGAIN, "try again");
        resume(trial.members);
        logins.expect(GOES_ON, ERROR);
        watches.expect(GOES_ON);
    }

    static void healing(Trial trial) throws Exception {
        var held = trial.programs().hold("app");
        var elsewhere = trial.programs(1, "").watch("elsewhere");
        trial.members.process(0).kill();
        Directories.delete(trial.members.dataDir(0));
        trial.members.start(0);
        held.watches().write(1);
        trial.members.awaitServing(0);
        held.expect(GOES_ON);
        elsewhere.expect(GOES_ON);
    }

    /** Takes the way back first, to get a cluster of the previous release. */
    static void upgrade(Trial trial) throws Exception {
        for (List<String> release : List.of(trial.setup.previous(), trial.setup.store())) {
            var held = trial.programs().hold("app");
            for (int member = 0; member < 3; member++) {
                trial.members.stop(member);
                held.watches().write(1);
                trial.members.launch(member, release, "existing");
                trial.members.awaitServing(member);
            }
            held.expect(GOES_ON);
        }
    }
}
