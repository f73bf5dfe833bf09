"""Draws a story from a seed: a cluster in use, a recovery, and one or two things that happen afterwards."""

from collections.abc import Iterable
from random import Random

from steps import MACHINES, Machine, Step, Story


def draw(seed: int) -> Story:
    return Story(f"seed-{seed}", Draft(Random(seed)).complete())


class Draft:
    """Keeps what an operator knows, so that each step is possible and some disk always has data."""

    def __init__(self, random: Random) -> None:
        self.random = random
        self.steps: list[Step] = []
        self.running: set[Machine] = set()
        self.founders: set[Machine] = set()
        self.with_data: set[Machine] = set()
        self.with_former_files: set[Machine] = set()

    def complete(self) -> tuple[Step, ...]:
        self.use_a_cluster()
        self.random.choice([self.lose_disks, self.restore_all, self.restore_one, self.restore_one, self.force])()
        for _ in range(self.random.randint(1, 2)):
            if self.happens(0.7):
                self.add("write")
            sequels = [self.restart_with_other_flags]
            if self.running != set(MACHINES):
                sequels += [self.return_late] * 2
            if self.with_former_files:
                sequels.append(self.go_back)
            self.random.choice(sequels)()
        self.add("write")
        return tuple(self.steps)

    def use_a_cluster(self) -> None:
        self.founders = set(MACHINES) if self.happens(0.75) else {1}
        self.with_data = set(self.founders)
        self.start(self.founders, *self.usual_options())
        self.add("write")
        self.add("save")
        if self.happens(0.7):
            if len(self.founders) > 1 and self.happens(0.3):
                self.halt({self.one_of(self.founders)})
            self.add("write")

    def lose_disks(self) -> None:
        lost = self.some_of(self.founders - {self.one_of(self.running)})
        self.halt(self.running if self.happens(0.6) else lost)
        self.replace_files("empty", lost)
        self.start_in_any_order(set(MACHINES) - self.running)

    def restore_all(self) -> None:
        self.halt(self.running)
        self.replace_files("restore", MACHINES, *self.random.choice([(), (), ("bumped",), ("bare",)]))
        self.start_in_any_order(MACHINES)

    def restore_one(self) -> None:
        restored = {self.one_of(self.founders)}
        options = self.random.choice([(), ("alone",), ("alone",), ("alone", "bumped"), ("bare",)])
        self.halt(self.running if self.happens(0.8) else restored)
        self.replace_files("restore", restored, *options)
        if self.happens(0.4):
            self.replace_files("empty", self.founders - restored - self.running)
        if options and self.happens(0.7):
            self.start(restored, "alone")
        else:
            self.start_in_any_order(set(MACHINES) - self.running)

    def force(self) -> None:
        survivor = {self.one_of(self.founders)}
        self.halt(self.running if self.happens(0.8) else survivor)
        if self.happens(0.3):
            self.replace_files("empty", self.founders - survivor - self.running)
        self.start(survivor, *self.random.choice([("force",), ("force", "alone"), ("rescue",)]))

    def restart_with_other_flags(self) -> None:
        restarted = self.some_of(self.running)
        self.halt(restarted)
        choices = [(), ("existing",), ("token",)]
        if len(restarted) == 1 and restarted <= self.with_data:  # on an empty disk, it asks for another cluster
            choices.append(("alone",))
        self.start(restarted, *self.random.choice(choices))

    def return_late(self) -> None:
        self.start(self.some_of(set(MACHINES) - self.running), *self.random.choice([(), (), ("existing",)]))

    def go_back(self) -> None:
        returning, self.with_former_files = self.with_former_files, set()
        self.halt(self.running if self.happens(0.5) else returning)
        self.add("back", returning)
        self.with_data = set(self.founders)
        self.start(self.founders - self.running, *self.usual_options())

    def usual_options(self) -> tuple[str, ...]:
        return ("alone",) if len(self.founders) == 1 else ()

    def start_in_any_order(self, machines: Iterable[Machine]) -> None:
        first = self.some_of(machines)
        self.start(first)
        self.start(set(machines) - first)

    def start(self, machines: set[Machine], *options: str) -> None:
        self.add("start", machines, *options)
        self.running |= machines

    def halt(self, machines: set[Machine]) -> None:
        self.add(self.random.choice(["stop", "kill"]), machines & self.running)
        self.running -= machines

    def replace_files(self, verb: str, machines: Iterable[Machine], *options: str) -> None:
        self.add(verb, machines, *options)
        self.with_former_files |= set(machines)
        self.with_data = self.with_data - set(machines) if verb == "empty" else self.with_data | set(machines)

    def add(self, verb: str, machines: Iterable[Machine] | None = None, *options: str) -> None:
        """Leaves out a step for no machine."""
        if machines is None:
            self.steps.append(Step(verb))
        elif named := tuple(sorted(machines)):
            self.steps.append(Step(verb, named, options))

    def happens(self, probability: float) -> bool:
        return self.random.random() < probability

    def one_of(self, machines: Iterable[Machine]) -> Machine:
        return self.random.choice(sorted(machines))

    def some_of(self, machines: Iterable[Machine]) -> set[Machine]:
        """At least one, if there is one."""
        all_of_them = sorted(machines)
        return set(self.random.sample(all_of_them, self.random.randint(1, len(all_of_them)))) if all_of_them else set()
