"""Three machines with real processes of one store, and what an operator does to them."""

import os
import shutil
import socket
import subprocess
import time
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from steps import MACHINES, Machine

COMMAND_SECONDS_MAX = 300
LEAST_SHARE_OF_WALL_TIME = 0.25
WITH_THIS_THREAD = ("setpriv", "--pdeathsig", "KILL")  # no process outlives the suite, however that ends


@dataclass(frozen=True)
class Store:
    name: str
    command: tuple[str, ...]
    has_rescue: bool


def client_port(machine: Machine) -> int:
    return machine * 10000 + 2379


def client_url(machine: Machine) -> str:
    return f"http://127.0.0.1:{client_port(machine)}"


def peer_url(machine: Machine) -> str:
    return f"http://127.0.0.1:{client_port(machine) + 1}"


def identity(machine: Machine, *, is_alone: bool) -> list[str]:
    listed = ",".join(f"m{each}={peer_url(each)}" for each in ((machine,) if is_alone else MACHINES))
    return [f"--name=m{machine}", f"--initial-advertise-peer-urls={peer_url(machine)}", f"--initial-cluster={listed}"]


class Machines:
    """Moves the calling thread into a new network namespace. Its later threads and processes are in there too."""

    def __init__(self, store: Store, tools: Path, folder: Path) -> None:
        self.store = store
        self.tools = tools
        self.folder = folder
        self.processes: dict[Machine, subprocess.Popen[bytes]] = {}
        self.busy_ns_by_thread: dict[Path, int] = {}
        self.idle_seconds_so_far = 0.0
        self.measured_at = time.monotonic()
        os.unshare(os.CLONE_NEWNET)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)

    def start(self, machine: Machine, options: tuple[str, ...]) -> None:
        flags = [
            *identity(machine, is_alone="alone" in options or "rescue" in options),
            f"--data-dir={self.data_dir(machine)}",
            f"--listen-peer-urls={peer_url(machine)}",
            f"--listen-client-urls={client_url(machine)}",
            f"--advertise-client-urls={client_url(machine)}",
        ]
        for option in options:
            flags += self.flags_for(option, machine)
        self.processes[machine] = self.spawn(f"m{machine}.log", *self.store.command, *flags)

    def flags_for(self, option: str, machine: Machine) -> list[str]:
        match option:
            case "existing":
                return ["--initial-cluster-state=existing"]
            case "token":
                return ["--initial-cluster-token=another"]
            case "rescue" if self.store.has_rescue:
                return [
                    "--initial-cluster-state=auto",
                    f"--initial-restore=member:m{machine}@{datetime.now(UTC):%FT%TZ}",
                ]
            case "force" | "rescue":
                return ["--force-new-cluster"]
        return []

    def halt(self, machines: tuple[Machine, ...], signal: int) -> None:
        for machine in machines:
            self.processes[machine].send_signal(signal)
        for machine in machines:
            self.processes[machine].wait(COMMAND_SECONDS_MAX)
            del self.processes[machine]

    def empty(self, machine: Machine) -> None:
        self.data_dir(machine).mkdir(exist_ok=True)
        shutil.rmtree(self.former_dir(machine), ignore_errors=True)
        self.data_dir(machine).rename(self.former_dir(machine))

    def go_back(self, machine: Machine) -> None:
        shutil.rmtree(self.data_dir(machine), ignore_errors=True)
        self.former_dir(machine).rename(self.data_dir(machine))

    def restore(self, machine: Machine, snapshot: Path, options: tuple[str, ...]) -> None:
        self.empty(machine)
        flags = [f"--data-dir={self.data_dir(machine)}"]
        if "bare" not in options:
            flags += identity(machine, is_alone="alone" in options)
        if "bumped" in options:
            flags += ["--bump-revision=1000000000", "--mark-compacted"]
        restoring = self.spawn("tools.log", self.tools / "etcdutl", "snapshot", "restore", snapshot, *flags)
        if restoring.wait(COMMAND_SECONDS_MAX) != 0:
            raise RuntimeError("etcdutl has not restored the snapshot; see tools.log")

    def begin_snapshot(self, machine: Machine, file: Path) -> subprocess.Popen[bytes]:
        endpoint = f"--endpoints={client_url(machine)}"
        return self.spawn("tools.log", self.tools / "etcdctl", endpoint, "--dial-timeout=60s", "snapshot", "save", file)

    def has_exited(self, machine: Machine) -> bool:
        return self.processes[machine].poll() is not None

    def listens(self, machine: Machine) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", client_port(machine))) == 0

    def idle_seconds(self) -> float:
        """The clock of all waits. It slows down while a member computes or queues for a processor."""
        busiest_ns = 0
        for process in self.processes.values():
            for file in Path(f"/proc/{process.pid}/task").glob("*/schedstat"):
                with suppress(FileNotFoundError, ProcessLookupError):  # the thread has ended
                    running_ns, queueing_ns, _ = map(int, file.read_text().split())
                    busiest_ns = max(busiest_ns, running_ns + queueing_ns - self.busy_ns_by_thread.get(file, 0))
                    self.busy_ns_by_thread[file] = running_ns + queueing_ns
        elapsed = time.monotonic() - self.measured_at
        self.measured_at += elapsed
        self.idle_seconds_so_far += max(elapsed - busiest_ns / 1e9, elapsed * LEAST_SHARE_OF_WALL_TIME)
        return self.idle_seconds_so_far

    def spawn(self, log: str, *command: str | Path) -> subprocess.Popen[bytes]:
        with (self.folder / log).open("a") as output:
            print("$", *command, file=output, flush=True)
            return subprocess.Popen([*WITH_THIS_THREAD, *command], stdout=output, stderr=output, cwd=self.folder)

    def data_dir(self, machine: Machine) -> Path:
        return self.folder / f"m{machine}.data"

    def former_dir(self, machine: Machine) -> Path:
        return self.folder / f"m{machine}.former"
