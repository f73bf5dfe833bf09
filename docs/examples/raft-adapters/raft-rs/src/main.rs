//! Connects tikv/raft-rs to `binnacle simulate --raft`. A panic ends the process, which Binnacle reports as harm.

use raft::prelude::*;
use raft::{GetEntriesContext, StateRole, StorageError};
use std::io::{self, BufWriter, Write};

/// All that survives a crash.
#[derive(Clone, Default)]
struct Disk {
    state: HardState,
    snapshot: Snapshot,
    entries: Vec<Entry>, // after the snapshot
}

impl Disk {
    fn append(&mut self, entries: &[Entry]) {
        if let Some(first) = entries.first() {
            self.entries.retain(|entry| entry.index < first.index);
            self.entries.extend_from_slice(entries);
        }
    }
}

impl Storage for Disk {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.state.clone(), self.snapshot.get_metadata().get_conf_state().clone()))
    }

    fn entries(&self, low: u64, high: u64, size: impl Into<Option<u64>>, _: GetEntriesContext) -> raft::Result<Vec<Entry>> {
        let first = self.first_index()?;
        let start = low.checked_sub(first).ok_or(StorageError::Compacted)?;
        let mut entries = self.entries[start as usize..(high - first) as usize].to_vec();
        raft::util::limit_size(&mut entries, size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        let base = self.snapshot.get_metadata();
        match index.checked_sub(base.index).ok_or(StorageError::Compacted)? {
            0 => Ok(base.term),
            offset => Ok(self.entries.get(offset as usize - 1).ok_or(StorageError::Unavailable)?.term),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.snapshot.get_metadata().index + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.snapshot.get_metadata().index + self.entries.len() as u64)
    }

    fn snapshot(&self, _: u64, _: u64) -> raft::Result<Snapshot> {
        Ok(self.snapshot.clone())
    }
}

struct Member {
    node: RawNode<Disk>,
    machine: String, // the values of the applied writes
}

#[derive(Default)]
struct Cluster {
    config: Config,
    members: Vec<Member>,
    messages: Vec<(Message, Disk)>, // by their ids, with the sender's disk at the moment of sending
    answer: Vec<String>,
}

fn main() -> io::Result<()> {
    let mut out = BufWriter::new(io::stdout().lock());
    let mut cluster = Cluster::default();
    for line in io::stdin().lines() {
        let line = line?;
        let words: Vec<&str> = line.split([' ', '=']).collect();
        match words[0] {
            "cluster" => cluster = Cluster::new(number(words[2]), &line),
            verb => cluster.step(verb, number(words[1]) - 1, words[words.len() - 1]),
        }
        writeln!(out, "{}", std::mem::take(&mut cluster.answer).join("\n"))?;
        out.flush()?;
    }
    Ok(())
}

impl Cluster {
    fn new(voter_count: usize, settings: &str) -> Cluster {
        let mut cluster = Cluster { answer: vec!["ready read compact crash".into()], ..Cluster::default() };
        cluster.config.heartbeat_tick = 1;
        cluster.config.pre_vote = settings.contains("pre-vote=yes");
        cluster.config.max_size_per_msg = if settings.contains("batches=yes") { raft::NO_LIMIT } else { 0 };
        let mut disk = Disk::default();
        disk.snapshot.mut_metadata().mut_conf_state().voters = (1..=voter_count as u64).collect();
        cluster.members = (0..voter_count).map(|m| cluster.start(m, disk.clone())).collect();
        cluster
    }

    fn start(&self, m: usize, disk: Disk) -> Member {
        let config = Config { id: m as u64 + 1, ..self.config.clone() };
        let machine = text(&disk.snapshot.data);
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Member { node: RawNode::new(&config, disk, &logger).unwrap(), machine }
    }

    /// Ignores errors, because a member may refuse any request.
    fn step(&mut self, verb: &str, m: usize, argument: &str) {
        let Member { node, machine } = &mut self.members[m];
        match verb {
            "start" => self.members[m] = self.start(m, self.members[m].node.store().clone()),
            "crash" => self.members[m] = self.start(m, self.messages[number(argument)].1.clone()),
            "timeout" if node.raft.state == StateRole::Leader => _ = node.tick(),
            "timeout" => _ = node.campaign(),
            "deliver" => _ = node.step(self.messages[number(argument)].0.clone()),
            "propose" => _ = node.propose(vec![], argument.into()),
            "read" => node.read_index(argument.into()),
            _ => {
                let index = node.raft.raft_log.applied;
                let disk = node.mut_store();
                disk.snapshot.mut_metadata().term = disk.term(index).unwrap();
                disk.snapshot.mut_metadata().index = index;
                disk.snapshot.data = machine.clone().into_bytes().into();
                disk.entries.retain(|entry| entry.index > index);
            }
        }
        while self.members[m].node.has_ready() {
            self.handle_ready(m);
        }
        let Member { node, machine } = &self.members[m];
        let role = ["follower", "candidate", "leader", "pre-candidate"][node.raft.state as usize];
        let (raft, base) = (&node.raft, node.store().snapshot.get_metadata());
        let log = format!("{} {} {}", base.index, base.term, terms(&node.store().entries));
        self.answer.push(format!("machine {machine}"));
        self.answer.push(format!("state {role} {} {} {} {log}", raft.term, raft.vote, raft.raft_log.committed));
    }

    fn handle_ready(&mut self, m: usize) {
        let mut ready = self.members[m].node.ready();
        self.send(m, ready.take_messages()); // a leader need not wait for its disk
        let Member { node, machine } = &mut self.members[m];
        let disk = node.mut_store();
        if !ready.snapshot().is_empty() {
            *machine = text(&ready.snapshot().data);
            disk.snapshot = ready.snapshot().clone();
            disk.entries.clear();
        }
        disk.append(ready.entries());
        if let Some(state) = ready.hs() {
            disk.state = state.clone();
        }
        self.send(m, ready.take_persisted_messages());
        self.apply(m, ready.take_committed_entries());
        for read in ready.take_read_states() {
            self.answer.push(format!("serve-read {} {}", text(&read.request_ctx), read.index));
        }
        let node = &mut self.members[m].node;
        let mut light = node.advance(ready);
        if let Some(index) = light.commit_index() {
            node.mut_store().state.commit = index;
        }
        self.send(m, light.take_messages());
        self.apply(m, light.take_committed_entries());
        let node = &mut self.members[m].node;
        node.advance_apply();
        for peer in 1..=node.raft.prs().iter().count() as u64 {
            node.report_snapshot(peer, SnapshotStatus::Finish); // without effect unless one was sent
        }
    }

    fn send(&mut self, m: usize, messages: Vec<Message>) {
        let node = &self.members[m].node;
        for message in messages {
            let term = if message.term == 0 { node.raft.term } else { message.term };
            self.answer.push(format!("send {} {} {term} {}", self.messages.len(), message.to, describe(&message)));
            self.messages.push((message, node.store().clone()));
        }
    }

    fn apply(&mut self, m: usize, entries: Vec<Entry>) {
        for entry in entries.iter().filter(|entry| !entry.data.is_empty()) {
            self.answer.push(format!("apply {} {}", entry.index, text(&entry.data)));
            self.members[m].machine += &format!("{} ", text(&entry.data));
        }
    }
}

fn describe(m: &Message) -> String {
    use MessageType::*;
    let snapshot = m.get_snapshot().get_metadata();
    match m.get_msg_type() {
        MsgRequestVote => format!("vote-request {} {}", m.index, m.log_term),
        MsgRequestPreVote => format!("pre-vote-request {} {}", m.index, m.log_term),
        MsgRequestVoteResponse => format!("vote-reply {}", !m.reject),
        MsgRequestPreVoteResponse => format!("pre-vote-reply {}", !m.reject),
        MsgAppend | MsgHeartbeat => format!("append-request {} {} {} {}", m.commit, m.index, m.log_term, terms(&m.entries)),
        MsgAppendResponse => format!("append-reply {} {}", !m.reject, m.index),
        MsgSnapshot => format!("snapshot {} {}", snapshot.index, snapshot.term),
        other => format!("other {other:?}"),
    }
}

fn terms(entries: &[Entry]) -> String {
    entries.iter().map(|entry| format!("{} ", entry.term)).collect()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn number(word: &str) -> usize {
    word.parse().unwrap()
}
