"""Plays one story on one store, and shows the judge what the clients see after each step."""

import signal
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path

import clients
from exceptions import may_miss_writes
from judge import Judge, Reads, Situation, Writes
from machines import Machines, Store
from steps import MACHINES, Machine, Step, Story

POLL_SECONDS = 0.3
# These count on the clock Machines.idle_seconds.
START_SECONDS = 60  # for a member to open its port
PATIENCE_SECONDS = 20  # for anything else that must happen
QUIET_SECONDS = 6  # without a change, before members that disagree or do not answer count as settled
AGREED_SECONDS = 0.5  # the same, if all serve the newest data
SNAPSHOT_SECONDS = 10  # for the snapshot of a member that may refuse it


@dataclass
class Outcome:
    transcript: list[str] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)
    unserved: dict[int, Situation] = field(default_factory=dict)  # by the number of the step that found no service
    last_step: int = 0


class Play:
    """The first fault ends the play of a judged store. The faults of the reference only go into its transcript."""

    def __init__(self, store: Store, tools: Path, folder: Path, *, is_judged: bool) -> None:
        folder.mkdir(parents=True)
        self.is_judged = is_judged
        self.folder = folder
        self.machines = Machines(store, tools, folder)
        self.judge = Judge()
        self.outcome = Outcome()
        self.readers = ThreadPoolExecutor(len(MACHINES))
        self.reads: Reads = {}
        self.write_count = 0
        # One watcher stays with each member. Another has all endpoints, and follows the writes.
        self.roaming_watcher = clients.Watcher(MACHINES[0])
        self.watchers = [self.roaming_watcher, *map(clients.Watcher, MACHINES)]

    def run(self, story: Story) -> Outcome:
        try:
            for self.outcome.last_step, step in enumerate(story.steps, start=1):
                self.outcome.transcript.append(f"{datetime.now(UTC):%T} {self.outcome.last_step:2} {step}")
                self.take(step)
                if self.is_judged and self.outcome.faults:
                    break
            return self.outcome
        finally:
            for watcher in self.watchers:
                watcher.end()
            self.machines.halt(tuple(self.machines.processes), signal.SIGKILL)
            self.readers.shutdown()

    def take(self, step: Step) -> None:
        self.judge.note_step(step)
        match step.verb:
            case "start":
                self.start(step)
            case "stop" | "kill":
                self.machines.halt(step.machines, signal.SIGTERM if step.verb == "stop" else signal.SIGKILL)
            case "write":
                self.write()
            case "save":
                self.save()
            case "empty":
                for machine in step.machines:
                    self.machines.empty(machine)
            case "restore":
                for machine in step.machines:
                    self.machines.restore(machine, self.folder / "saved.db", step.options)
            case "back":
                for machine in step.machines:
                    self.machines.go_back(machine)

    def start(self, step: Step) -> None:
        for machine in step.machines:
            self.machines.start(machine, step.options)
        for _ in self.polls(START_SECONDS):
            if all(self.machines.has_exited(machine) or self.machines.listens(machine) for machine in step.machines):
                break
        self.settle()
        self.try_snapshots()

    def write(self) -> None:
        self.write_count += 1
        for machine in self.members_with_newest_data():
            if clients.put(machine, self.write_count):
                self.judge.note_write(machine, self.write_count)
                self.roaming_watcher.move_to(machine)
                self.tell(f"m{machine} acknowledges write {self.write_count}")
                self.settle()
                return

    def save(self) -> None:
        for machine in self.members_with_newest_data():
            if (saved := self.snapshot(machine, "saved.db", PATIENCE_SECONDS)) is not None:
                self.judge.saved = saved
                return

    def members_with_newest_data(self) -> Iterator[Machine]:
        """Offers one after the other, until the caller has had its service or the patience ends."""
        for _ in self.polls(PATIENCE_SECONDS):
            yield from (machine for machine, data in self.read_all().items() if self.judge.is_newest(data))
            if not self.living():
                break
        self.outcome.unserved[self.outcome.last_step] = self.judge.situation()
        self.tell(f"no service: {self.describe_members()}")

    def settle(self) -> None:
        """Waits until the reads stop changing and nothing is wrong. What stays wrong is a fault."""
        unchanged_since, earlier_reads, faults = 0.0, None, []
        for seconds in self.polls(PATIENCE_SECONDS):
            reads = self.read_all()
            if reads != earlier_reads:
                unchanged_since, earlier_reads = seconds, reads
            faults = list(self.faults_in(reads))
            is_agreed = all(machine in reads and self.judge.is_newest(reads[machine]) for machine in self.living())
            is_quiet = seconds - unchanged_since >= (AGREED_SECONDS if is_agreed and not faults else QUIET_SECONDS)
            if is_quiet and not (faults and self.is_judged):
                break
        self.tell(self.describe_members())
        self.report(faults)

    def faults_in(self, reads: Reads) -> Iterator[str]:
        yield from self.judge.stale_reads(reads)
        for watcher in self.watchers:
            known = watcher.known
            watched = known.writes if known else frozenset()
            if may_miss_writes(watched, reads.get(watcher.machine, frozenset()), self.judge.situation()):
                continue
            for fault in self.judge.silent_watch(watcher.machine, watched, reads):
                yield f"{fault}; it is at revision {known.revision if known else 'none'}"

    def try_snapshots(self) -> None:
        """As a nightly job on each machine does."""
        for machine in self.living():
            if self.judge.disks[machine].shown:  # otherwise its snapshot cannot lack anything
                self.snapshot(machine, "nightly.db", SNAPSHOT_SECONDS)

    def snapshot(self, machine: Machine, name: str, seconds: float) -> Writes | None:
        saving = self.machines.begin_snapshot(machine, self.folder / name)
        for _ in self.polls(seconds):
            if saving.poll() is not None:
                break
        saving.kill()
        if saving.wait() != 0:
            return None
        saved = clients.writes_in_snapshot(self.folder / name)
        self.report(list(self.judge.poor_snapshot(machine, saved)))
        return saved

    def read_all(self) -> Reads:
        living = self.living()
        listings = zip(living, self.readers.map(clients.read, living), strict=True)
        self.reads = {machine: listing.writes for machine, listing in listings if listing}
        self.judge.note_reads(self.reads)
        return self.reads

    def living(self) -> list[Machine]:
        return [machine for machine in sorted(self.machines.processes) if not self.machines.has_exited(machine)]

    def polls(self, seconds_max: float) -> Iterator[float]:
        began = self.machines.idle_seconds()
        while (seconds := self.machines.idle_seconds() - began) < seconds_max:
            yield seconds
            time.sleep(POLL_SECONDS)

    def describe_members(self) -> str:
        return ", ".join(f"m{machine} {self.describe(machine)}" for machine in sorted(self.machines.processes))

    def describe(self, machine: Machine) -> str:
        if machine in self.reads:
            return f"serves {sorted(self.reads[machine])}"
        return "has exited" if self.machines.has_exited(machine) else "does not serve"

    def report(self, faults: list[str]) -> None:
        for fault in dict.fromkeys(faults):
            self.outcome.faults.append(f"step {self.outcome.last_step}, {fault}")
            self.tell(fault)

    def tell(self, text: str) -> None:
        self.outcome.transcript.append(f"{datetime.now(UTC):%T}      {text}")
