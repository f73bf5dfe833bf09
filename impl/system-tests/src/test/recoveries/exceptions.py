"""The one table of situations in which etcd serves the newest data, and another store may wait."""

from collections.abc import Callable
from dataclasses import dataclass

from judge import Situation


@dataclass(frozen=True)
class AllowedWait:
    situation: str
    prevented_loss: str
    applies: Callable[[Situation], bool]


ALLOWED_WAITS: tuple[AllowedWait, ...] = ()
