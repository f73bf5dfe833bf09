"""Connects PySyncObj to `binnacle simulate --raft`. Members keep their journals in real files."""

import os
import sys
import tempfile

import pysyncobj.syncobj
from pysyncobj import SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

pysyncobj.syncobj.monotonicTime = lambda: 100.0  # no timer fires unless a step says so
members = {}
messages = []  # by their ids


def say(*words):
    sys.stdout.write(" ".join(map(str, words)) + "\n")


class Machine(SyncObj):
    @replicated
    def write(self, value):
        say("apply", self.raftLastApplied + 1, value)


class Member(Transport):
    def __init__(self, number, voter_count, folder):
        super().__init__(None, None, None)
        self.node = Node(number)
        others = [Node(other) for other in range(1, voter_count + 1) if other != number]
        conf = SyncObjConf(autoTick=False, journalFile=f"{folder}/{number}")
        self.raft = Machine(self.node, others, conf, nodeClass=Node, transport=self)
        for other in others:
            self._onNodeConnected(other)

    def field(self, name):
        return getattr(self.raft, "_SyncObj__" + name)

    def send(self, node, message):
        say("send", len(messages), node.id, message.get("term", self.field("raftCurrentTerm")), *describe(message))
        messages.append((self.node, message))
        return True

    def step(self, verb, argument):
        if verb == "timeout":
            timer = "newAppendEntriesTime" if self.raft._isLeader() else "raftElectionDeadline"
            setattr(self.raft, "_SyncObj__" + timer, 0)
        elif verb == "deliver":
            self._onMessageReceived(*messages[int(argument)])
        elif verb == "propose":
            self.raft.write(argument)
        self.raft.doTick()
        role = ["follower", "candidate", "leader"][self.field("raftState")]
        log = self.field("raftLog")[:]  # (command, index, term); the first entry is the base
        say("state", role, self.field("raftCurrentTerm"), self.field("votedForNodeId") or 0,
            self.raft.raftCommitIndex, log[0][1], *(entry[2] for entry in log))


def describe(message):
    kind = message["type"]
    if kind == "request_vote":
        return "vote-request", message["last_log_index"], message["last_log_term"]
    if kind == "response_vote":
        return "vote-reply", True
    if kind == "append_entries" and message.get("prevLogIdx"):
        terms = (entry[2] for entry in message["entries"])
        return "append-request", message["commit_index"], message["prevLogIdx"], message["prevLogTerm"], *terms
    if kind == "next_node_idx":
        return "append-reply", message["success"], message["next_node_idx"] - 1
    return "other", kind


def serve(folder):
    for line in sys.stdin:
        verb, *words = line.split()
        if verb == "cluster":
            voter_count = int(words[0].removeprefix("voters="))
            while members:
                members.popitem()[1].raft.destroy()
            for file in os.scandir(folder):
                os.remove(file)
            messages.clear()
            say("ready ordered")  # the library relies on TCP
        else:
            number = int(words[0])
            if verb == "start":
                if number in members:
                    members[number].raft.destroy()
                members[number] = Member(number, voter_count, folder)
            try:
                members[number].step(verb, words[-1])
            except Exception as problem:
                say("failed", repr(problem))
        sys.stdout.flush()


# The library syncs its files, which is slow on a real disk.
with tempfile.TemporaryDirectory(dir="/dev/shm" if os.path.isdir("/dev/shm") else None) as journals:
    serve(journals)
