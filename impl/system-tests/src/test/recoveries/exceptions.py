"""All that the suite excuses: the table of waits where etcd serves, and one fault that Binnacle shares with etcd."""

from collections.abc import Callable
from dataclasses import dataclass

from judge import Situation, Writes


@dataclass(frozen=True)
class AllowedWait:
    situation: str
    prevented_loss: str
    applies: Callable[[Situation], bool]


def several_were_restored_without_a_list(situation: Situation) -> bool:
    listing_others = [machine for machine, start in situation.started.items() if "alone" not in start.options]
    origins = [situation.disks[machine].origin for machine in listing_others]
    return sum(origin is not None and "bare" in origin.options for origin in origins) > 1


def a_majority_was_emptied_without_an_order(situation: Situation) -> bool:
    verbs = [disk.origin.verb for disk in situation.disks.values() if disk.origin]
    return verbs == ["empty", "empty"]


ALLOWED_WAITS = (
    AllowedWait(
        situation="two of three members were emptied, and no order names the survivor",
        prevented_loss="the survivor may lack writes that the other two had acknowledged, and whose files may return",
        applies=a_majority_was_emptied_without_an_order,
    ),
    AllowedWait(
        situation="several members that list each other were each restored as a cluster of one",
        prevented_loss="on etcd they are separate stores, and each lacks the writes that the others acknowledge",
        applies=several_were_restored_without_a_list,
    ),
)


def may_miss_writes(watched: Writes, served: Writes, situation: Situation) -> bool:
    """This prevents no loss. As on etcd, --force-new-cluster uses the revisions of the writes that it gives up again,
    so a watcher that has seen these misses their successors. A rescue raises the revision, and has no such excuse."""
    return bool((watched - served) & situation.given_up_by_force)
