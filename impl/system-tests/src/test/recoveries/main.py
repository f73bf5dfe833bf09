"""Plays stories on etcd and on the store under test, and prints a verdict for each."""

import argparse
import re
import shutil
import signal
import sys
import traceback
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass
from pathlib import Path

import generator
from exceptions import ALLOWED_WAITS
from machines import Store
from play import Outcome, Play
from steps import Story

STORIES_AT_ONCE = 2


@dataclass(frozen=True)
class Verdict:
    has_passed: bool
    text: str


def fixed_stories() -> dict[str, Story]:
    lines = re.findall(r"(?m)^([\w-]+): (.*)$", Path(__file__).with_name("stories.txt").read_text())
    return {name: Story.parse(name, steps) for name, steps in lines}


def choose(argument: str) -> list[Story]:
    fixed = fixed_stories()
    if argument == "fixed":
        return list(fixed.values())
    if argument in fixed:
        return [fixed[argument]]
    if seeds := re.fullmatch(r"seed-(\d+)(?::(\d+))?", argument):
        return [generator.draw(int(seeds[1]) + offset) for offset in range(int(seeds[2] or 1))]
    return [Story.parse(re.sub(r"\W+", "-", argument)[:200], argument)]


def compare(outcome: Outcome, on_etcd: Outcome) -> tuple[list[str], list[str]]:
    """Returns the faults and the allowed waits among the steps at which only etcd has served."""
    faults, waits = [], []
    for step, situation in outcome.unserved.items():
        if step not in on_etcd.unserved:
            if wait := next((wait for wait in ALLOWED_WAITS if wait.applies(situation)), None):
                waits.append(f"step {step} may wait, as {wait.situation}; {wait.prevented_loss}")
            else:
                faults.append(f"step {step}, no service: etcd serves the newest data, and this store does not")
    return faults, waits


def try_story(story: Story, store: Store, tools: Path, folder: Path) -> Verdict:
    shutil.rmtree(folder, ignore_errors=True)
    etcd = Store("reference", (str(tools / "etcd"),), has_rescue=False)
    try:
        outcome = Play(store, tools, folder / store.name, is_judged=True).run(story)
        on_etcd = Outcome()
        if outcome.faults or outcome.unserved:  # otherwise etcd cannot change the verdict
            on_etcd = Play(etcd, tools, folder / etcd.name, is_judged=False).run(story)
    except Exception:
        return Verdict(False, f"UNDECIDED {story.name}: {story}\n{traceback.format_exc()}  logs: {folder}")
    missed_service, waits = compare(outcome, on_etcd)
    if faults := outcome.faults + missed_service:
        lines = [*faults, f"logs: {folder}", f"{store.name}:", *outcome.transcript, "etcd:", *on_etcd.transcript]
        return Verdict(False, "\n  ".join([f"FAILED {story.name}: {story}", *lines]))
    shutil.rmtree(folder)
    notes = waits + [
        f"step {step} finds no service on etcd either" for step in outcome.unserved & on_etcd.unserved.keys()
    ]
    return Verdict(True, "\n  ".join([f"passed {story.name}: {story}", *notes]))


def main() -> int:
    parser = argparse.ArgumentParser(prog="recoveries")
    parser.add_argument("--launcher", type=Path, required=True, help="that of Binnacle, or a program named etcd")
    parser.add_argument("--out", type=Path, required=True, help="the folder for the files of failed stories")
    parser.add_argument("tools", type=Path, metavar="FOLDER_OF_ETCD")
    parser.add_argument("stories", type=choose, nargs="*", default=[choose("fixed")], metavar="STORY")
    arguments = parser.parse_args()
    launcher, tools, out = arguments.launcher.absolute(), arguments.tools.absolute(), arguments.out.absolute()
    if launcher.name == "etcd":
        store = Store("etcd", (str(launcher),), has_rescue=False)
    else:
        store = Store("binnacle", (str(launcher), "server"), has_rescue=True)
    stories = {story.name: story for chosen in arguments.stories for story in chosen}

    signal.signal(signal.SIGINT, signal.SIG_DFL)  # ends the threads too, and with them the members
    failed_count = 0
    with ThreadPoolExecutor(STORIES_AT_ONCE) as players:
        plays = [players.submit(try_story, story, store, tools, out / name) for name, story in stories.items()]
        for play in as_completed(plays):
            print(play.result().text, flush=True)
            failed_count += not play.result().has_passed
    print(f"recoveries: {len(stories) - failed_count} of {len(stories)} stories have passed")
    return 1 if failed_count or not stories else 0


if __name__ == "__main__":
    sys.exit(main())
