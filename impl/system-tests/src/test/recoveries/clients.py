"""Clients of the JSON gateway. Write number N puts a key of its own, so data is a set of such numbers."""

import json
import re
import socket
import threading
from base64 import b64decode, b64encode
from contextlib import closing, suppress
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

from judge import Writes
from machines import client_port
from steps import Machine

ANSWER_SECONDS_MAX = 2
RECONNECT_SECONDS = 0.5
ALL_KEYS = {"key": b64encode(b"/write/").decode(), "range_end": b64encode(b"/write0").decode()}
# After the gRPC codes Internal and Unavailable, Go's client resumes a watch and tells its program nothing.
CODES_OF_A_LOST_CONNECTION = (13, 14)


@dataclass(frozen=True)
class Listing:
    writes: Writes
    revision: int


def call(machine: Machine, path: str, request: dict[str, str]) -> dict[str, Any] | None:
    """Returns None for an error, and for an answer that is late."""
    connection = HTTPConnection("127.0.0.1", client_port(machine), timeout=ANSWER_SECONDS_MAX)
    with suppress(OSError, HTTPException), closing(connection):
        connection.request("POST", path, json.dumps(request).encode())
        response = connection.getresponse()
        if response.status == HTTPStatus.OK:
            return json.load(response)
    return None


def put(machine: Machine, number: int) -> bool:
    return call(machine, "/v3/kv/put", {"key": b64encode(f"/write/{number}/".encode()).decode()}) is not None


def read(machine: Machine) -> Listing | None:
    """A linearizable read."""
    answer = call(machine, "/v3/kv/range", ALL_KEYS)
    if answer is None:
        return None
    return Listing(writes_of(answer.get("kvs", [])), int(answer["header"]["revision"]))


def writes_of(records: list[dict[str, str]]) -> Writes:
    return writes_named_in(b" ".join(b64decode(record["key"]) for record in records))


def writes_in_snapshot(file: Path) -> Writes:
    """A snapshot has its keys as plain bytes, and no story deletes a key."""
    return writes_named_in(file.read_bytes())


def writes_named_in(content: bytes) -> Writes:
    return frozenset(map(int, re.findall(rb"/write/(\d+)/", content)))


class Watcher(threading.Thread):
    """Lists and watches as an API server does: it resumes after a lost connection, and lists again after an error."""

    def __init__(self, machine: Machine) -> None:
        super().__init__(daemon=True)
        self.machine = machine
        self.known: Listing | None = None
        self.connection: socket.socket | None = None
        self.is_ended = threading.Event()
        self.start()

    def move_to(self, machine: Machine) -> None:
        if machine != self.machine:
            self.machine = machine
            self.disconnect()

    def end(self) -> None:
        self.is_ended.set()
        self.disconnect()

    def disconnect(self) -> None:
        if connection := self.connection:
            with suppress(OSError):  # it is closed already
                connection.shutdown(socket.SHUT_RDWR)

    def run(self) -> None:
        while not self.is_ended.wait(RECONNECT_SECONDS):
            self.known = self.known or read(self.machine)
            if self.known:
                with suppress(OSError, HTTPException, json.JSONDecodeError):  # the connection is lost
                    self.watch(self.machine, self.known)

    def watch(self, machine: Machine, known: Listing) -> None:
        with closing(HTTPConnection("127.0.0.1", client_port(machine))) as connection:
            request = {"create_request": ALL_KEYS | {"start_revision": known.revision + 1}}
            connection.request("POST", "/v3/watch", json.dumps(request).encode())
            self.connection = connection.sock
            if machine != self.machine or self.is_ended.is_set():  # too early for disconnect()
                return
            for line in connection.getresponse():
                message = json.loads(line)
                if "result" not in message and error_code(message) in CODES_OF_A_LOST_CONNECTION:
                    return
                if "result" not in message or message["result"].get("canceled"):
                    self.known = None
                    return
                if records := [event["kv"] for event in message["result"].get("events", [])]:
                    self.known = known = Listing(known.writes | writes_of(records), int(records[-1]["mod_revision"]))


def error_code(message: dict[str, Any]) -> int | None:
    """The gateway wraps the error of a stream that has begun."""
    error = message.get("error")
    return (error if isinstance(error, dict) else message).get("code")
