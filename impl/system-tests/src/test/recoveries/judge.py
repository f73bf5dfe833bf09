"""Judges what clients see by what was acknowledged, and by what the operator has done. It knows no store."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from steps import MACHINES, Machine, Step

type Writes = frozenset[int]
type Reads = Mapping[Machine, Writes]  # of the members that answer


@dataclass(frozen=True)
class Disk:
    """What can be known of a data dir without a look into it."""

    origin: Step | None = None  # the last `empty`, `restore`, force or rescue
    holds: Writes = frozenset()  # its data, when that was last seen to be the newest
    shown: Writes = frozenset()  # what its machine has last shown to a client


@dataclass(frozen=True)
class Situation:
    started: Mapping[Machine, Step]  # also those members that have exited on their own
    disks: Mapping[Machine, Disk]
    given_up_by_force: Writes


class Judge:
    def __init__(self) -> None:
        # The newest data. An order adds the data that it names as a choice, and the next write decides among them.
        self.choices: list[Writes] = [frozenset()]
        self.started: dict[Machine, Step] = {}
        self.disks = dict.fromkeys(MACHINES, Disk())
        self.former_disks: dict[Machine, Disk] = {}
        self.saved: Writes = frozenset()
        self.given_up_by_force: Writes = frozenset()

    def note_step(self, step: Step) -> None:
        is_forced = "force" in step.options or "rescue" in step.options
        for machine in step.machines:
            disk = self.disks[machine]
            match step.verb:
                case "start":
                    self.started[machine] = step
                    if is_forced:
                        self.disks[machine] = replace(disk, origin=step)
                case "stop" | "kill":
                    del self.started[machine]
                case "empty":
                    self.former_disks[machine], self.disks[machine] = disk, Disk(step, shown=disk.shown)
                case "restore":
                    self.former_disks[machine], self.disks[machine] = disk, Disk(step, self.saved, self.saved)
                case "back":
                    self.disks[machine] = self.former_disks.pop(machine)
            if "force" in step.options:
                self.given_up_by_force |= frozenset().union(*self.choices) - disk.holds
            leaves_newest_data = step.verb == "back" and self.is_newest(disk.holds)
            is_order = leaves_newest_data or step.verb == "restore" or is_forced
            if is_order and self.disks[machine].holds:
                self.choices.append(self.disks[machine].holds)

    def note_write(self, machine: Machine, number: int) -> None:
        """The member has acknowledged this write, right after a read."""
        data = self.disks[machine].shown | {number}
        self.choices = [data]
        self.note_reads({machine: data})

    def note_reads(self, reads: Reads) -> None:
        for machine, data in reads.items():
            disk = self.disks[machine]
            self.disks[machine] = replace(disk, shown=data, holds=data if self.is_newest(data) else disk.holds)

    def situation(self) -> Situation:
        return Situation(dict(self.started), dict(self.disks), self.given_up_by_force)

    def is_newest(self, data: Writes) -> bool:
        return any(choice <= data for choice in self.choices)

    def stale_reads(self, reads: Reads) -> Iterator[str]:
        """While all machines with the newest data are switched off, no store can know of it."""
        holders = [machine for machine in self.started if self.is_newest(self.disks[machine].holds)]
        for machine, data in reads.items():
            if holders and not self.is_newest(data):
                newest = sorted(self.disks[holders[0]].holds)
                yield f"stale read: m{machine} serves {sorted(data)}, but m{holders[0]} was started with {newest}"

    def silent_watch(self, machine: Machine, watched: Writes, reads: Reads) -> Iterator[str]:
        if missed := reads.get(machine, frozenset()) - watched:
            yield f"silent watch: a watcher at m{machine} has got neither {sorted(missed)} nor an error"

    def poor_snapshot(self, machine: Machine, saved: Writes) -> Iterator[str]:
        shown = self.disks[machine].shown
        if not shown <= saved:
            yield f"poor snapshot: m{machine} had shown {sorted(shown)}, and saves {sorted(saved)}"
