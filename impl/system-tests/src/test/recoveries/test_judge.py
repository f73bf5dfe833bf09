"""The judge finds planted faults, and accepts what an order allows. These tests start no process."""

import unittest

import generator
from exceptions import may_miss_writes
from judge import Judge
from main import compare, fixed_stories
from play import Outcome
from steps import Step, Story

NOTHING, FIRST, BOTH = frozenset[int](), frozenset({1}), frozenset({1, 2})


def after(steps: str) -> Judge:
    """Three members have acknowledged and shown two writes, and a snapshot has the first."""
    judge = Judge()
    judge.saved = FIRST
    for step in Story.parse("", f"start 123; {steps}").steps:
        judge.note_step(step)
        if judge.choices == [NOTHING]:
            judge.note_write(1, 1)
            judge.note_write(1, 2)
            judge.note_reads({2: BOTH, 3: BOTH})
    return judge


class JudgeTest(unittest.TestCase):
    def test_a_read_without_an_acknowledged_write_is_stale(self) -> None:
        self.assertTrue(list(after("stop 3; start 3").stale_reads({1: BOTH, 3: FIRST})))

    def test_no_read_is_stale_while_the_newest_data_is_switched_off(self) -> None:
        self.assertFalse(list(after("stop 123; empty 23; start 23").stale_reads({2: NOTHING})))

    def test_a_member_that_drops_the_only_data_still_counts_as_its_holder(self) -> None:
        judge = after("stop 123; empty 23; start 123")
        judge.note_reads({1: NOTHING})
        self.assertTrue(list(judge.stale_reads({1: NOTHING})))

    def test_a_restore_gives_up_only_the_writes_after_its_snapshot(self) -> None:
        judge = after("stop 123; restore 123; start 123")
        self.assertFalse(list(judge.stale_reads({1: FIRST})))
        self.assertTrue(list(judge.stale_reads({1: NOTHING})))

    def test_a_write_after_a_restore_makes_the_former_data_stale(self) -> None:
        judge = after("stop 1; restore 1 alone; start 1 alone")
        self.assertFalse(list(judge.stale_reads({2: BOTH})))
        judge.note_write(1, 3)
        self.assertTrue(list(judge.stale_reads({2: BOTH})))

    def test_going_back_gives_up_only_the_writes_in_the_files_that_it_leaves(self) -> None:
        for returning, is_stale in (("1", False), ("2", True)):
            judge = after("kill 123; restore 1 alone; empty 2; start 1 alone")
            judge.note_write(1, 3)
            for step in Story.parse("", f"stop 1; back {returning}; start 12").steps:
                judge.note_step(step)
            self.assertEqual(bool(list(judge.stale_reads({int(returning): BOTH}))), is_stale)

    def test_a_force_gives_up_no_write_that_its_member_has(self) -> None:
        self.assertTrue(list(after("kill 123; start 1 force").stale_reads({1: FIRST})))

    def test_a_watcher_must_have_what_its_member_serves(self) -> None:
        self.assertTrue(list(Judge().silent_watch(1, FIRST, {1: BOTH})))
        self.assertFalse(list(Judge().silent_watch(1, FIRST, {2: BOTH})))

    def test_only_a_force_that_gives_up_what_a_watcher_has_seen_excuses_its_silence(self) -> None:
        for order, watched, is_excused in (
            ("force", BOTH | {3}, True),
            ("force", BOTH, False),
            ("rescue", BOTH | {3}, False),
        ):
            judge = after("stop 3")
            judge.note_write(1, 3)
            judge.note_step(Step("start", (3,), (order,)))
            self.assertEqual(may_miss_writes(watched, BOTH | {4}, judge.situation()), is_excused)

    def test_an_emptied_member_must_not_save_less_than_it_had_shown(self) -> None:
        judge = after("kill 123; empty 1; start 1")
        self.assertTrue(list(judge.poor_snapshot(1, NOTHING)))
        self.assertFalse(list(judge.poor_snapshot(1, BOTH)))

    def test_a_store_must_serve_where_etcd_does(self) -> None:
        waiting = Outcome(unserved={4: after("stop 1; start 1").situation()})
        self.assertTrue(compare(waiting, on_etcd=Outcome())[0])
        self.assertFalse(compare(waiting, on_etcd=waiting)[0])

    def test_a_lost_majority_may_wait_only_until_an_order_comes(self) -> None:
        for steps, may_wait in (
            ("start 123", True),
            ("start 1 force; start 23", False),
            ("restore 1; start 123", False),
        ):
            waiting = Outcome(unserved={4: after(f"stop 123; empty 23; {steps}").situation()})
            faults, _ = compare(waiting, on_etcd=Outcome())
            self.assertEqual(not faults, may_wait, steps)

    def test_every_story_takes_only_possible_steps(self) -> None:
        for story in [*fixed_stories().values(), *map(generator.draw, range(300))]:
            judge = Judge()
            for step in Story.parse(story.name, str(story)).steps:
                for machine in step.machines:
                    self.assertEqual(machine in judge.started, step.verb in ("stop", "kill"), f"{story.name}: {story}")
                judge.note_step(step)
