"""The vocabulary of stories. README.md explains each word."""

import re
from dataclasses import dataclass
from typing import Self

type Machine = int

MACHINES: tuple[Machine, ...] = (1, 2, 3)

# Each verb that names machines, with the words that may follow them.
OPTIONS: dict[str, set[str]] = {
    "start": {"alone", "existing", "token", "force", "rescue"},
    "stop": set(),
    "kill": set(),
    "empty": set(),
    "restore": {"alone", "bare", "bumped"},
    "back": set(),
}


@dataclass(frozen=True)
class Step:
    verb: str
    machines: tuple[Machine, ...] = ()
    options: tuple[str, ...] = ()

    @classmethod
    def parse(cls, text: str) -> Self:
        match text.split():
            case ["write" | "save" as verb]:
                return cls(verb)
            case [verb, digits, *options] if verb in OPTIONS and re.fullmatch("1?2?3?", digits):
                if set(options) <= OPTIONS[verb]:
                    return cls(verb, tuple(map(int, digits)), tuple(options))
        raise ValueError(f"'{text.strip()}' is no step; impl/system-tests/src/test/recoveries/README.md lists them")

    def __str__(self) -> str:
        return " ".join(filter(None, (self.verb, "".join(map(str, self.machines)), *self.options)))


@dataclass(frozen=True)
class Story:
    name: str
    steps: tuple[Step, ...]

    @classmethod
    def parse(cls, name: str, text: str) -> Self:
        return cls(name, tuple(map(Step.parse, text.split(";"))))

    def __str__(self) -> str:
        return "; ".join(map(str, self.steps))
