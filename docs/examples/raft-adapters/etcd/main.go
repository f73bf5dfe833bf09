// Connects go.etcd.io/raft to `binnacle simulate --raft`.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type member struct {
	node    *raft.RawNode
	disk    *raft.MemoryStorage // all that survives a crash
	machine string              // the values of the applied writes
}

var (
	out      = bufio.NewWriter(os.Stdout)
	settings []string
	voters   *pb.ConfState
	members  map[uint64]*member
	messages []*pb.Message         // by their ids
	disks    []*raft.MemoryStorage // of their senders, at the moment of sending
)

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	for in := bufio.NewScanner(os.Stdin); in.Scan(); out.Flush() {
		if words := strings.Fields(in.Text()); words[0] == "cluster" {
			newCluster(words)
		} else {
			step(words[0], number(words[1]), words[len(words)-1])
		}
	}
}

func newCluster(words []string) {
	settings, voters, members, messages, disks = words, &pb.ConfState{}, map[uint64]*member{}, nil, nil
	for id := range number(strings.TrimPrefix(words[1], "voters=")) {
		voters.Voters = append(voters.Voters, id+1)
	}
	for _, id := range voters.Voters {
		members[id] = &member{disk: raft.NewMemoryStorage()}
		members[id].disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{ConfState: voters}})
	}
	say("ready read compact crash")
}

// step ignores errors, because a member may refuse any request.
func step(verb string, id uint64, argument string) {
	defer func() {
		if problem := recover(); problem != nil {
			say("failed", strings.ReplaceAll(fmt.Sprint(problem), "\n", " "))
		}
	}()
	m := members[id]
	switch verb {
	case "crash":
		m.disk = disks[number(argument)]
		fallthrough
	case "start":
		snapshot, _ := m.disk.Snapshot()
		m.machine = string(snapshot.Data)
		config := raft.Config{ID: id, Storage: m.disk, ElectionTick: 10, HeartbeatTick: 1, MaxInflightMsgs: 16,
			MaxCommittedSizePerReady: math.MaxUint64, PreVote: slices.Contains(settings, "pre-vote=yes")}
		if slices.Contains(settings, "batches=yes") {
			config.MaxSizePerMsg = math.MaxUint64
		}
		m.node, _ = raft.NewRawNode(&config)
	case "timeout":
		if m.node.BasicStatus().RaftState == raft.StateLeader {
			m.node.Tick()
		} else {
			m.node.Campaign()
		}
	case "deliver":
		m.node.Step(proto.Clone(messages[number(argument)]).(*pb.Message))
	case "propose":
		m.node.Propose([]byte(argument))
	case "read":
		m.node.ReadIndex([]byte(argument))
	case "compact":
		m.disk.CreateSnapshot(m.node.BasicStatus().Applied, voters, []byte(m.machine))
		m.disk.Compact(m.node.BasicStatus().Applied)
	}
	for m.node.HasReady() {
		m.handle(m.node.Ready())
	}
	say("machine", m.machine)
	m.sayState()
}

func (m *member) handle(ready raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		m.disk.ApplySnapshot(ready.Snapshot)
		m.machine = string(ready.Snapshot.Data)
	}
	if !raft.IsEmptyHardState(ready.HardState) {
		m.disk.SetHardState(ready.HardState)
	}
	m.disk.Append(ready.Entries)
	m.send(ready.Messages)
	for _, entry := range ready.CommittedEntries {
		if len(entry.Data) > 0 {
			say("apply", entry.GetIndex(), string(entry.Data))
			m.machine += string(entry.Data) + " "
		}
	}
	for _, read := range ready.ReadStates {
		say("serve-read", string(read.RequestCtx), read.Index)
	}
	m.node.Advance(ready)
	for _, message := range ready.Messages {
		if message.GetType() == pb.MsgSnap {
			m.node.ReportSnapshot(message.GetTo(), raft.SnapshotFinish)
		}
	}
}

func (m *member) send(batch []*pb.Message) {
	if len(batch) == 0 {
		return
	}
	disk := raft.NewMemoryStorage()
	snapshot, _ := m.disk.Snapshot()
	state, _, _ := m.disk.InitialState()
	disk.ApplySnapshot(snapshot)
	disk.SetHardState(state)
	disk.Append(m.entries())
	for _, message := range batch {
		say(append([]any{"send", len(messages), message.GetTo(), message.GetTerm()}, describe(message)...)...)
		messages, disks = append(messages, proto.Clone(message).(*pb.Message)), append(disks, disk)
	}
}

func describe(m *pb.Message) []any {
	switch m.GetType() {
	case pb.MsgVote:
		return []any{"vote-request", m.GetIndex(), m.GetLogTerm()}
	case pb.MsgPreVote:
		return []any{"pre-vote-request", m.GetIndex(), m.GetLogTerm()}
	case pb.MsgVoteResp:
		return []any{"vote-reply", !m.GetReject()}
	case pb.MsgPreVoteResp:
		return []any{"pre-vote-reply", !m.GetReject()}
	case pb.MsgApp, pb.MsgHeartbeat:
		return []any{"append-request", m.GetCommit(), m.GetIndex(), m.GetLogTerm(), terms(m.Entries)}
	case pb.MsgAppResp:
		return []any{"append-reply", !m.GetReject(), m.GetIndex()}
	case pb.MsgSnap:
		return []any{"snapshot", m.Snapshot.Metadata.GetIndex(), m.Snapshot.Metadata.GetTerm()}
	}
	return []any{"other", m.GetType()}
}

func (m *member) sayState() {
	status := m.node.BasicStatus()
	role := []string{"follower", "candidate", "leader", "pre-candidate"}[status.RaftState]
	first, _ := m.disk.FirstIndex()
	baseTerm, _ := m.disk.Term(first - 1)
	say("state", role, status.GetTerm(), status.GetVote(), status.GetCommit(), first-1, baseTerm, terms(m.entries()))
}

func (m *member) entries() []*pb.Entry {
	first, _ := m.disk.FirstIndex()
	last, _ := m.disk.LastIndex()
	entries, _ := m.disk.Entries(first, last+1, math.MaxUint64)
	return entries
}

func terms(entries []*pb.Entry) (text string) {
	for _, entry := range entries {
		text += fmt.Sprint(entry.GetTerm(), " ")
	}
	return text
}

func number(word string) uint64 {
	value, _ := strconv.ParseUint(word, 10, 64)
	return value
}

func say(words ...any) { fmt.Fprintln(out, words...) }
