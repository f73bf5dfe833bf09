"""The one table of situations in which etcd serves the newest data, and another store may wait."""

from collections.abc import Callable
from dataclasses import dataclass

from judge import Situation


@dataclass(frozen=True)
class AllowedWait:
    situation: str
    prevented_loss: str
    applies: Callable[[Situation], bool]


def several_were_restored_without_a_list(situation: Situation) -> bool:
    listing_others = [machine for machine, start in situation.started.items() if "alone" not in start.options]
    origins = [situation.disks[machine].origin for machine in listing_others]
    return sum(origin is not None and "bare" in origin.options for origin in origins) > 1


ALLOWED_WAITS = (
    AllowedWait(
        situation="several members that list each other were each restored as a cluster of one",
        prevented_loss="on etcd they are separate stores, and each lacks the writes that the others acknowledge",
        applies=several_were_restored_without_a_list,
    ),
)
