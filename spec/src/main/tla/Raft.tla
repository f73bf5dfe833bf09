------------------------------- MODULE Raft --------------------------------
(***************************************************************************)
(* Raft as implemented in Binnacle's core, message by message, for a fixed *)
(* set of voters.  Covers pre-votes, elections, replication, a disk that   *)
(* lags behind memory, crashes, linearizable reads, leadership transfer    *)
(* and snapshots.                                                          *)
(*                                                                         *)
(* The network needs no actions.  Every message ever sent remains          *)
(* available: a member may receive it late, twice, out of order or never.  *)
(* This covers loss, duplication, reordering and partitions.               *)
(*                                                                         *)
(* AppendEntries requests are not stored.  A leader's log only grows       *)
(* during its term, so every request that it may have sent is a slice of   *)
(* sent[t].log with a commit index up to sent[t].commit.  Of the replies   *)
(* only the highest is kept, because a leader may act on a lower one at    *)
(* any time; these are ack[t] and ackRound[t].                             *)
(*                                                                         *)
(* Memory and disk are separate.  A step changes memory, Persist copies it *)
(* to the disk, and a crash leaves the content of the disk.  A torn write  *)
(* is equivalent to a Persist at an earlier time, when memory had less.    *)
(* Votes, a candidate's requests and acknowledgements exist from the       *)
(* moment at which they are durable.  Sending them later, or never, is     *)
(* covered by the network.                                                 *)
(*                                                                         *)
(* Left out, and why.                                                      *)
(* - Membership changes: Membership.tla has them at the level of           *)
(*   majorities. With messages, every model is too large for a small       *)
(*   machine.                                                              *)
(* - Lost disks: LostDisk.tla has them, on top of Membership.tla.          *)
(* - Clocks.  A member may time out at any time.  Leases that reject       *)
(*   votes, and check-quorum (thesis 6.2, 6.4.1), only remove behaviours.  *)
(* - Rejections, probing, flow control, chunks of snapshots, forwarding to *)
(*   the leader: they determine when something is sent, and here           *)
(*   everything may be sent at any time.                                   *)
(* - The meaning of entries: ChosenLog.tla, which this module refines, and *)
(*   KV.tla on top of it.                                                  *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
  Server,            \* the voters
  Value,             \* values that clients write
  None,              \* stands for no server
  Noop,              \* the empty entry at the start of a term
  UsesPreVote,       \* whether elections start with a pre-vote (thesis 9.6)
  \* Options that a model may turn off to stay small.
  LazyDisk,          \* a disk lags behind memory; otherwise it is updated at once
  StepsDown,         \* a leader may step down and campaign again
  SendsCommitIndex,  \* vote replies have the sender's commit index
  \* Bounds.  The actions check them, so that every reachable state is within
  \* them.
  MaxTerm, MaxLog, MaxBatch, MaxCrashes, MaxReads, MaxTransfers, MaxSnapshots

VARIABLES
  \* memory
  term, vote, log,
  role,            \* "follower", "pre-candidate", "candidate" or "leader"
  commit,          \* commitIndex
  match,           \* follower: last index known to match the leader's log; otherwise 0
  incoming,        \* the log prefix of the snapshot that is being restored, or << >>
  reading,         \* leader: the read that waits for its round, or NoRead
  \* disk
  disk,            \* the state after a crash: [term, vote, log]
  synced,          \* length of the prefix of log that is known to be on disk
  \* network: every message ever sent
  topTerm,         \* highest term of any member; a message may carry it
  requests,        \* vote requests, pre-vote requests and TimeoutNow
  preVotes,        \* pre-votes granted: <<term, voter, candidate>>
  votes,           \* votes granted: <<term, voter, candidate>>
  sent,            \* by term: what its leader may send, [src, log, commit, round]
  ack,             \* by term and follower: highest index acknowledged
  ackRound,        \* by term and follower: highest read round acknowledged
  \* history, for the properties
  elected,         \* <<term, server>> for every elected leader
  chosen,          \* all entries that any leader committed, in order
  completedReads,  \* completed reads: [floor, index]
  \* counters for the bounds
  crashes, reads, snapshots

memory   == <<term, vote, log>>
volatile == <<role, commit, match, incoming, reading>>
storage  == <<disk, synced>>
elections == <<topTerm, requests, preVotes, votes>>
replies  == <<ack, ackRound>>
history  == <<elected, chosen, completedReads>>
budget   == <<crashes, reads, snapshots>>
vars == <<term, vote, log, role, commit, match, incoming, reading, disk, synced,
          topTerm, requests, preVotes, votes, sent, ack, ackRound, elected, chosen,
          completedReads, crashes, reads, snapshots>>

Terms == 1..MaxTerm
Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
\* The servers whose votes count for i.  Trace.tla overrides this definition.
VotersOf(i) == Server
IsMajority(S, all) == 2 * Cardinality(S \cap all) > Cardinality(all)
IsQuorum(i, S) == IsMajority(S, VotersOf(i))
IsPrefix(a, b) == Len(a) <= Len(b) /\ SubSeq(b, 1, Len(a)) = a
TermAt(l, n) == IF n = 0 THEN 0 ELSE l[n].term
LastTerm(l) == TermAt(l, Len(l))
Holds(l, n, t) == n <= Len(l) /\ TermAt(l, n) = t
Entry(t, v) == [term |-> t, value |-> v]
NoRead == [round |-> 0, index |-> 0, floor |-> 0]

\* Whether the leader of a term up to t committed entry n.
IsCommittedIn(t, n) == \E u \in 1..t : n <= sent[u].commit

\* Whether term and vote would survive a crash now.
IsDurable(i) == disk[i].term = term[i] /\ disk[i].vote = vote[i]

Init ==
  /\ term = [i \in Server |-> 0]
  /\ vote = [i \in Server |-> None]
  /\ log = [i \in Server |-> << >>]
  /\ role = [i \in Server |-> "follower"]
  /\ commit = [i \in Server |-> 0]
  /\ match = [i \in Server |-> 0]
  /\ incoming = [i \in Server |-> << >>]
  /\ reading = [i \in Server |-> NoRead]
  /\ disk = [i \in Server |-> [term |-> 0, vote |-> None, log |-> << >>]]
  /\ synced = [i \in Server |-> 0]
  /\ topTerm = 0
  /\ requests = {} /\ preVotes = {} /\ votes = {}
  /\ sent = [t \in Terms |-> [src |-> None, log |-> << >>, commit |-> 0, round |-> 0]]
  /\ ack = [t \in Terms |-> [i \in Server |-> 0]]
  /\ ackRound = [t \in Terms |-> [i \in Server |-> 0]]
  /\ elected = {} /\ chosen = << >> /\ completedReads = {}
  /\ crashes = 0 /\ reads = 0 /\ snapshots = 0

\* A change of role resets the state of the previous role.
Become(i, r) ==
  /\ role' = [role EXCEPT ![i] = r]
  /\ match' = [match EXCEPT ![i] = 0]
  /\ reading' = [reading EXCEPT ![i] = NoRead]

-----------------------------------------------------------------------------
(* Elections (Raft 5.2, 5.4.1; thesis 9.6, 3.10).                          *)

IsUpToDate(m, j) ==
  \/ m.lastTerm > LastTerm(log[j])
  \/ m.lastTerm = LastTerm(log[j]) /\ m.lastIndex >= Len(log[j])

VoteRequest(kind, t, i) ==
  [kind |-> kind, term |-> t, src |-> i, lastIndex |-> Len(log[i]), lastTerm |-> LastTerm(log[i])]

\* After a timeout a member first requests pre-votes; nothing needs to be
\* durable.
Timeout(i) ==
  /\ UsesPreVote
  /\ StepsDown \/ role[i] # "leader"
  /\ incoming[i] = << >> /\ term[i] < MaxTerm
  /\ Become(i, "pre-candidate")
  /\ requests' = requests \cup {VoteRequest("pre-vote", term[i] + 1, i)}
  /\ UNCHANGED <<memory, commit, incoming, storage, topTerm, preVotes, votes, sent, replies, history, budget>>

GrantPreVote(j, m) ==
  /\ m.kind = "pre-vote" /\ m.src # j
  /\ m.term > term[j] \/ (m.term = term[j] /\ vote[j] \in {None, m.src})
  /\ IsUpToDate(m, j)
  /\ preVotes' = preVotes \cup {<<m.term, j, m.src>>}
  /\ UNCHANGED <<memory, volatile, storage, topTerm, requests, votes, sent, replies, history, budget>>

HasPreVoteQuorum(i) == IsQuorum(i, {i} \cup {j \in Server : <<term[i] + 1, j, i>> \in preVotes})
IsTransferee(i) == \E m \in requests : m.kind = "timeout-now" /\ m.dst = i /\ m.term = term[i]

MayCampaign(i) ==
  \/ ~UsesPreVote /\ (StepsDown \/ role[i] # "leader")
  \/ role[i] = "pre-candidate" /\ HasPreVoteQuorum(i)
  \/ role[i] = "follower" /\ IsTransferee(i)

\* The member votes for itself in a new term.  Others get its requests once that
\* is durable.
BecomeCandidate(i) ==
  /\ MayCampaign(i) /\ incoming[i] = << >> /\ term[i] < MaxTerm
  /\ term' = [term EXCEPT ![i] = @ + 1]
  /\ vote' = [vote EXCEPT ![i] = i]
  /\ Become(i, "candidate")
  /\ topTerm' = Max(topTerm, term[i] + 1)
  /\ UNCHANGED <<log, commit, incoming, storage, requests, preVotes, votes, sent, replies, history, budget>>

\* Every message, including a rejection, has the sender's term (Raft 5.1).
UpdateTerm(i, t) ==
  /\ term[i] < t /\ t <= topTerm
  /\ term' = [term EXCEPT ![i] = t]
  /\ vote' = [vote EXCEPT ![i] = None]
  /\ Become(i, "follower")
  /\ UNCHANGED <<log, commit, incoming, storage, elections, sent, replies, history, budget>>

\* The vote is recorded in memory, and sent once Persist has made it durable.
GrantVote(j, m) ==
  /\ m.kind = "vote" /\ m.src # j /\ m.term = term[j]
  /\ vote[j] = None
  /\ IsUpToDate(m, j)
  /\ vote' = [vote EXCEPT ![j] = m.src]
  /\ UNCHANGED <<term, log, volatile, storage, elections, sent, replies, history, budget>>

\* The empty entry commits the entries of earlier terms (Raft 5.4.2, 8).
BecomeLeader(i) ==
  /\ role[i] = "candidate" /\ Len(log[i]) < MaxLog
  /\ IsQuorum(i, {j \in Server : <<term[i], j, i>> \in votes})
  /\ Become(i, "leader")
  /\ log' = [log EXCEPT ![i] = Append(@, Entry(term[i], Noop))]
  /\ sent' = [sent EXCEPT ![term[i]] =
                [src |-> i, log |-> log'[i], commit |-> commit[i], round |-> 0]]
  /\ elected' = elected \cup {<<term[i], i>>}
  /\ UNCHANGED <<term, vote, commit, incoming, storage, elections, replies, chosen, completedReads, budget>>

\* After a lost election, a failed quorum check or the loss of the leader.  Next
\* omits this step, because with StepsDown everything that a member may do after
\* it is also possible before it.
StepDown(i) ==
  /\ Become(i, "follower")
  /\ UNCHANGED <<memory, commit, incoming, storage, elections, sent, replies, history, budget>>

\* Vote replies, granted or not, have the sender's commit index, unless the
\* sender is in a later term that the candidate does not join.
LearnCommit(i, n) ==
  /\ role[i] \in {"pre-candidate", "candidate"}
  /\ IsCommittedIn(term[i], n)
  /\ n > commit[i] /\ n <= Len(chosen) /\ Holds(log[i], n, chosen[n].term)
  /\ commit' = [commit EXCEPT ![i] = n]
  /\ UNCHANGED <<memory, role, match, incoming, reading, storage, elections, sent, replies, history, budget>>

\* The transferee has the whole log (thesis 3.10).
TransferLeadership(i, j) ==
  /\ role[i] = "leader" /\ i # j
  /\ ack[term[i]][j] = Len(log[i])
  /\ Cardinality({m \in requests : m.kind = "timeout-now"}) < MaxTransfers
  /\ requests' = requests \cup {[kind |-> "timeout-now", term |-> term[i], src |-> i, dst |-> j]}
  /\ UNCHANGED <<memory, volatile, storage, topTerm, preVotes, votes, sent, replies, history, budget>>

-----------------------------------------------------------------------------
(* Replication (Raft 5.3, 5.4.2; thesis 10.2.1).                           *)

ClientRequest(i, values) ==
  /\ role[i] = "leader" /\ Len(log[i]) + Len(values) <= MaxLog
  /\ log' = [log EXCEPT ![i] = @ \o [n \in 1..Len(values) |-> Entry(term[i], values[n])]]
  /\ sent' = [sent EXCEPT ![term[i]].log = log'[i]]
  /\ UNCHANGED <<term, vote, volatile, storage, elections, replies, history, budget>>

\* The possible requests of term t: `count` entries after `previous`.
AppendRequest(t, previous, count, leaderCommit) ==
  LET l == sent[t].log IN
  [term |-> t, src |-> sent[t].src, previous |-> previous, previousTerm |-> TermAt(l, previous),
   entries |-> SubSeq(l, previous + 1, previous + count), commit |-> leaderCommit]

\* Matching entries are kept, even if a delayed request ends before them.  A
\* conflict removes all entries from there on.
Merged(l, m) ==
  LET n == Len(m.entries)
      conflicts == {k \in 1..n : ~Holds(l, m.previous + k, m.entries[k].term)}
      first == CHOOSE k \in conflicts : \A other \in conflicts : k <= other
  IN IF conflicts = {} THEN [log |-> l, kept |-> Len(l)]
     ELSE [log |-> SubSeq(l, 1, m.previous + first - 1) \o SubSeq(m.entries, first, n),
           kept |-> m.previous + first - 1]

\* The acknowledged index of follower j for the given `matched` and `durable`.
AckOf(j, matched, durable) == Max(ack[term[j]][j], Min(matched, durable))

HandleAppendEntries(j, m) ==
  /\ m.term = term[j] /\ m.src \notin {None, j} /\ role[j] # "leader" /\ incoming[j] = << >>
  /\ role' = [role EXCEPT ![j] = "follower"]
  /\ LET isMatch == Holds(log[j], m.previous, m.previousTerm)
         merged == IF isMatch THEN Merged(log[j], m) ELSE [log |-> log[j], kept |-> Len(log[j])]
         last == IF isMatch THEN m.previous + Len(m.entries) ELSE 0
         \* Every later leader has all committed entries.
         matched == Max(Max(match[j], commit[j]), last)
         durable == Min(synced[j], merged.kept)
     IN /\ log' = [log EXCEPT ![j] = merged.log]
        /\ synced' = [synced EXCEPT ![j] = durable]
        /\ match' = [match EXCEPT ![j] = matched]
        /\ commit' = IF isMatch THEN [commit EXCEPT ![j] = Max(@, Min(m.commit, matched))] ELSE commit
        /\ ack' = IF IsDurable(j) THEN [ack EXCEPT ![m.term][j] = AckOf(j, matched, durable)] ELSE ack
  /\ UNCHANGED <<term, vote, incoming, reading, disk, elections, sent, ackRound, history, budget>>

ReceiveAppend(j) ==
  \E t \in {e[1] : e \in elected} :
    /\ t = term[j]
    /\ \E previous \in 0..Len(sent[t].log) :
       \E count \in 0..Min(MaxBatch, Len(sent[t].log) - previous) :
       \E leaderCommit \in 0..sent[t].commit :
         HandleAppendEntries(j, AppendRequest(t, previous, count, leaderCommit))

\* The leader's own copy counts once its disk has it.
Holders(i, n) == {j \in Server : ack[term[i]][j] >= n} \cup {j \in {i} : synced[j] >= n}

AdvanceCommit(i, n) ==
  /\ role[i] = "leader" /\ n > commit[i] /\ n <= Len(log[i])
  /\ IsQuorum(i, Holders(i, n))
  /\ log[i][n].term = term[i]
  /\ commit' = [commit EXCEPT ![i] = n]
  /\ sent' = [sent EXCEPT ![term[i]].commit = n]
  /\ chosen' = IF n <= Len(chosen) THEN chosen ELSE chosen \o SubSeq(log[i], Len(chosen) + 1, n)
  /\ UNCHANGED <<memory, role, match, incoming, reading, storage, elections, replies, elected, completedReads, budget>>

-----------------------------------------------------------------------------
(* Disk and crashes.                                                       *)

\* The disk now has `image`, and with it the first n entries of the log in
\* memory.  Votes, requests and acknowledgements that this makes durable can be
\* sent from here on.
Write(i, image, n) ==
  LET isAll == image.term = term[i] /\ image.vote = vote[i]
      durable == Max(synced[i], n)
  IN
  /\ disk' = [disk EXCEPT ![i] = image]
  /\ synced' = [synced EXCEPT ![i] = durable]
  /\ votes' = IF isAll /\ vote[i] # None THEN votes \cup {<<term[i], i, vote[i]>>} ELSE votes
  /\ requests' = IF isAll /\ role[i] = "candidate" THEN requests \cup {VoteRequest("vote", term[i], i)} ELSE requests
  /\ ack' = IF isAll /\ role[i] = "follower" /\ term[i] > 0 /\ sent[term[i]].src # None
            THEN [ack EXCEPT ![term[i]][i] = AckOf(i, match[i], durable)] ELSE ack
  /\ UNCHANGED <<memory, volatile, topTerm, preVotes, sent, ackRound, history, budget>>

Image(i) == [term |-> term[i], vote |-> vote[i], log |-> log[i]]

IsBehind(i) == disk[i] # Image(i) \/ synced[i] # Len(log[i])

Persist(i) ==
  /\ IsBehind(i)
  /\ Write(i, Image(i), Len(log[i]))

\* Only the disk survives.  It may or may not have the commit index, in the hard
\* state or as applied entries; safety does not depend on it.  It is written after
\* the entries it covers, so that it never applies to entries that they replaced,
\* and after the term in which it was learned.
Crash(i, hint) ==
  /\ crashes < MaxCrashes /\ crashes' = crashes + 1
  /\ hint <= Min(commit[i], Len(disk[i].log))
  /\ SubSeq(disk[i].log, 1, hint) = SubSeq(log[i], 1, hint)
  /\ hint > 0 => IsCommittedIn(disk[i].term, hint)
  /\ term' = [term EXCEPT ![i] = disk[i].term]
  /\ vote' = [vote EXCEPT ![i] = disk[i].vote]
  /\ log' = [log EXCEPT ![i] = disk[i].log]
  /\ synced' = [synced EXCEPT ![i] = Len(disk[i].log)]
  /\ commit' = [commit EXCEPT ![i] = hint]
  /\ incoming' = [incoming EXCEPT ![i] = << >>]
  /\ Become(i, "follower")
  /\ UNCHANGED <<disk, elections, sent, replies, history, reads, snapshots>>

-----------------------------------------------------------------------------
(* Linearizable reads (ReadIndex, thesis 6.4).  `floor` is what a client   *)
(* may have seen when it requested the read: everything chosen until then. *)

StartRead(i) ==
  /\ role[i] = "leader" /\ reading[i] = NoRead /\ reads < MaxReads
  /\ TermAt(log[i], commit[i]) = term[i]
  /\ reading' = [reading EXCEPT ![i] =
       [round |-> sent[term[i]].round + 1, index |-> commit[i], floor |-> Len(chosen)]]
  /\ sent' = [sent EXCEPT ![term[i]].round = @ + 1]
  /\ reads' = reads + 1
  /\ UNCHANGED <<memory, role, commit, match, incoming, storage, elections, replies, history, crashes, snapshots>>

\* Every AppendEntries request has the newest round, and the reply returns it.
ReceiveRound(j, round) ==
  /\ term[j] > 0 /\ role[j] # "leader" /\ sent[term[j]].src \notin {None, j}
  /\ round <= sent[term[j]].round /\ round > ackRound[term[j]][j]
  /\ role' = [role EXCEPT ![j] = "follower"]
  /\ ackRound' = [ackRound EXCEPT ![term[j]][j] = round]
  /\ UNCHANGED <<memory, commit, match, incoming, reading, storage, elections, sent, ack, history, budget>>

FinishRead(i) ==
  /\ role[i] = "leader" /\ reading[i] # NoRead
  /\ IsQuorum(i, {i} \cup {j \in Server : ackRound[term[i]][j] >= reading[i].round})
  /\ completedReads' = completedReads \cup {[floor |-> reading[i].floor, index |-> reading[i].index]}
  /\ reading' = [reading EXCEPT ![i] = NoRead]
  /\ UNCHANGED <<memory, role, commit, match, incoming, storage, elections, sent, replies, elected, chosen, budget>>

-----------------------------------------------------------------------------
(* Snapshots (Raft 7).  `log` keeps compacted entries, so that properties  *)
(* can refer to them.  Compaction then changes nothing, and a snapshot is  *)
(* the committed prefix that it represents.                                *)

\* The leader of term t sends the state up to n, whose entries j does not have.
\* The snapshot reaches the disk apart from the log, so the term must be there.
ReceiveSnapshot(j, n) ==
  /\ disk[j].term = term[j]
  /\ term[j] > 0 /\ role[j] # "leader" /\ sent[term[j]].src \notin {None, j}
  /\ incoming[j] = << >> /\ snapshots < MaxSnapshots
  /\ n <= sent[term[j]].commit /\ n > commit[j]
  /\ ~Holds(log[j], n, sent[term[j]].log[n].term)
  /\ role' = [role EXCEPT ![j] = "follower"]
  /\ incoming' = [incoming EXCEPT ![j] = SubSeq(sent[term[j]].log, 1, n)]
  /\ snapshots' = snapshots + 1
  /\ UNCHANGED <<memory, commit, match, reading, storage, elections, sent, replies, history, crashes, reads>>

\* The snapshot durably replaces state machine and log.
RestoreSnapshot(j) ==
  LET n == Len(incoming[j]) IN
  /\ n > 0
  /\ log' = [log EXCEPT ![j] = incoming[j]]
  /\ disk' = [disk EXCEPT ![j].log = incoming[j]]
  /\ synced' = [synced EXCEPT ![j] = n]
  /\ commit' = [commit EXCEPT ![j] = n]
  /\ incoming' = [incoming EXCEPT ![j] = << >>]
  /\ ack' = IF sent[term[j]].src \notin {None, j}
            THEN [ack EXCEPT ![term[j]][j] = Max(@, n)] ELSE ack
  /\ UNCHANGED <<term, vote, role, match, reading, elections, sent, ackRound, history, budget>>

-----------------------------------------------------------------------------
Step ==
  \/ \E i \in Server :
       \/ Timeout(i) \/ BecomeCandidate(i) \/ BecomeLeader(i)
       \/ \E t \in Terms : UpdateTerm(i, t)
       \/ \E v \in Value : ClientRequest(i, <<v>>)
       \/ ReceiveAppend(i)
       \/ \E n \in 1..MaxLog : AdvanceCommit(i, n) \/ (SendsCommitIndex /\ LearnCommit(i, n))
       \/ \E hint \in 0..MaxLog : Crash(i, hint)
       \/ StartRead(i) \/ FinishRead(i)
       \/ \E round \in 1..MaxReads : ReceiveRound(i, round)
       \/ \E n \in 1..MaxLog : ReceiveSnapshot(i, n)
       \/ RestoreSnapshot(i)
       \/ \E j \in Server : TransferLeadership(i, j)
  \/ \E j \in Server, m \in requests : GrantPreVote(j, m) \/ GrantVote(j, m)

Next ==
  \/ \E i \in Server : Persist(i)
  \/ (LazyDisk \/ \A i \in Server : ~IsBehind(i)) /\ Step

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

\* At most one leader in a term (Raft 5.2).
ElectionSafety == \A a, b \in elected : a[1] = b[1] => a[2] = b[2]

\* Logs with a common entry are equal up to it (Raft 5.3).
LogMatching ==
  \A i, j \in Server : \A n \in 1..Min(Len(log[i]), Len(log[j])) :
    log[i][n].term = log[j][n].term => SubSeq(log[i], 1, n) = SubSeq(log[j], 1, n)

\* The leader of the highest term has all chosen entries (Raft 5.4.3).
LeaderCompleteness ==
  \A i \in Server :
    role[i] = "leader" /\ (\A e \in elected : e[1] <= term[i]) => IsPrefix(chosen, log[i])

\* The entries that a member considers committed are the chosen ones (Raft
\* 5.4.3).
StateMachineSafety ==
  \A i \in Server : commit[i] <= Len(log[i]) /\ IsPrefix(SubSeq(log[i], 1, commit[i]), chosen)

\* What a member takes for committed was committed in its own term or an earlier
\* one.  Otherwise the leader of a term in between could replace it.
NoCommitFromLaterTerm == \A i \in Server : commit[i] > 0 => IsCommittedIn(term[i], commit[i])

\* Chosen entries are on disk at a majority, so no acknowledged write is lost.
DurableQuorum == IsMajority({i \in Server : IsPrefix(chosen, disk[i].log)}, Server)

\* Votes and acknowledgements are durable before they are sent, so that no crash
\* can invalidate them.
PromisesAreDurable ==
  /\ \A v \in votes : LET d == disk[v[2]] IN d.term > v[1] \/ (d.term = v[1] /\ d.vote = v[3])
  /\ \A t \in Terms, i \in Server :
       ack[t][i] > 0 =>
         \/ disk[i].term > t
         \/ disk[i].term = t /\ IsPrefix(SubSeq(sent[t].log, 1, ack[t][i]), disk[i].log)
         \/ IsPrefix(SubSeq(sent[t].log, 1, ack[t][i]), chosen)

\* A read sees everything that was chosen when it was requested.
ReadsLinearizable == \A a \in completedReads : a.index >= a.floor

\* Relations between the variables that the other properties rely on.
VariablesAreConsistent ==
  \A i \in Server :
    /\ disk[i].term <= term[i]
    /\ LastTerm(disk[i].log) <= disk[i].term /\ LastTerm(log[i]) <= term[i]
    /\ synced[i] <= Len(log[i])
    /\ IsPrefix(SubSeq(log[i], 1, synced[i]), disk[i].log)
    /\ match[i] <= Len(log[i]) /\ (role[i] # "follower" => match[i] = 0)
    /\ role[i] # "leader" => reading[i] = NoRead
    /\ incoming[i] # << >> => role[i] = "follower"
    /\ \A n \in 2..Len(log[i]) : log[i][n - 1].term <= log[i][n].term

\* The term on disk never decreases.
TermsOnlyRise == [][\A i \in Server : disk[i].term <= disk'[i].term]_vars

\* Chosen entries stay chosen, and reads reflect them.
Abstract == INSTANCE ChosenLog WITH log <- chosen, completedReads <- completedReads
Refines == Abstract!Spec

Symmetry == Permutations(Server) \cup Permutations(Value)

-----------------------------------------------------------------------------
(* Liveness.  A member eventually takes the steps that depend only on      *)
(* itself, and handles messages that are sent repeatedly.                  *)

Fairness ==
  \A i \in Server :
    /\ WF_vars(Persist(i))
    /\ WF_vars(\E n \in 1..MaxLog : AdvanceCommit(i, n))
    /\ WF_vars(ReceiveAppend(i))
    /\ WF_vars(\E t \in Terms : UpdateTerm(i, t))
    /\ WF_vars(BecomeLeader(i))

LiveSpec == Spec /\ Fairness

\* Under a stable leader, every member eventually has the whole log committed.
IsStable(i) == role[i] = "leader" /\ topTerm = term[i]
Progress ==
  \A i \in Server : <>[]IsStable(i) => <>[](\A j \in Server : commit[j] = Len(log[i]))
=============================================================================
