------------------------------- MODULE Trace -------------------------------
(***************************************************************************)
(* Replays the steps of real cores as steps of Raft.tla.  Each core writes *)
(* one line for a step: the input, the outputs and the resulting state.  A *)
(* line becomes several steps here: an action of Raft.tla with the         *)
(* arguments from the line, a check for each message sent and each entry   *)
(* applied, and finally a comparison of the member's state.  Every step    *)
(* has at most one successor, so the depth that TLC reaches identifies the *)
(* first line that no action explains.                                     *)
(*                                                                         *)
(* `pendingWrites` is between memory and disk: the writes that a core has  *)
(* requested and that are not confirmed.  In Raft.tla the disk is updated  *)
(* in one step; here the confirmation determines how far.                  *)
(*                                                                         *)
(* Raft.tla has one configuration.  Here each member uses its entry in     *)
(* `config`, as in Membership.tla: a change takes effect on the members    *)
(* that have applied it.  A trace does not include the content of entries. *)
(* The first member that applies a change therefore defines it, it may add *)
(* or remove one voter, and all others must agree.                         *)
(*                                                                         *)
(* Left out: clocks, so ticks and timeouts need no explanation; the        *)
(* content of entries, because index and term identify them; whether a     *)
(* member without a vote is a learner or not a member.                     *)
(***************************************************************************)
EXTENDS Raft, TraceData

VARIABLES
  at,             \* the next step to replay
  pendingWrites,  \* by server: requested writes, [id, image, first, reach]
  waiting,        \* by server: reads with older rounds than that of `reading`
  config,         \* by server: the voters of its current configuration
  agreedVoters    \* by index: the voters from there on, as defined by the first member

Steps == TLCEval(ReadSteps("binnacle.trace.steps"))
Now == Steps[at]
n == Now.server
A(k) == Now.arguments[k]
Is(op) == Now.op = op

\* 0 stands for no server in a trace.
ServerOf(id) == IF id = 0 THEN None ELSE id
Command == CHOOSE v \in Value : TRUE
VotersNow(i) == config[i]
memberships == <<config, agreedVoters>>
Same == UNCHANGED vars /\ UNCHANGED pendingWrites

-----------------------------------------------------------------------------
(* Elections.                                                              *)

NamedVoteRequest(kind, t, sender, lastIndex, lastTerm) ==
  [kind |-> kind, term |-> t, src |-> sender, lastIndex |-> lastIndex, lastTerm |-> lastTerm]

\* A removed leader steps down once its removal is committed.  Its transferee
\* has all committed entries, but not necessarily later ones (thesis 4.2.2).
TransferOnRemoval(j) ==
  /\ role[n] = "leader" /\ n \notin config[n] /\ j \in config[n]
  /\ ack[term[n]][j] >= commit[n]
  /\ requests' = requests \cup {[kind |-> "timeout-now", term |-> term[n], src |-> n, dst |-> j]}
  /\ UNCHANGED <<memory, volatile, storage, topTerm, preVotes, votes, sent, replies, history, budget>>

Elections ==
  \/ Is("update-term") /\ UpdateTerm(n, A(1))
  \/ Is("pre-candidate") /\ n \in config[n] /\ Timeout(n)
  \/ Is("candidate") /\ n \in config[n] /\ BecomeCandidate(n)
  \/ Is("step-down") /\ StepDown(n)
  \/ Is("learn-commit") /\ LearnCommit(n, A(1))
  \/ Is("timeout-now") /\ (TransferLeadership(n, A(1)) \/ TransferOnRemoval(A(1)))
  \/ /\ Is("grant-vote")
     /\ LET m == NamedVoteRequest("vote", term[n], A(1), A(2), A(3)) IN m \in requests /\ GrantVote(n, m)
  \/ /\ Is("grant-pre-vote")
     /\ LET m == NamedVoteRequest("pre-vote", A(4), A(1), A(2), A(3)) IN m \in requests /\ GrantPreVote(n, m)

-----------------------------------------------------------------------------
(* The log.                                                                *)

\* A request must be one that the leader of its term may have sent.
CanBeSent(t, src, previous, previousTerm, count, lastTerm, leaderCommit) ==
  /\ sent[t].src = src /\ previous + count <= Len(sent[t].log) /\ leaderCommit <= sent[t].commit
  /\ TermAt(sent[t].log, previous) = previousTerm
  /\ count > 0 => TermAt(sent[t].log, previous + count) = lastTerm

\* Entries that were replaced in memory do not become durable by an earlier
\* write.
Capped(writes, reach) ==
  [k \in 1..Len(writes) |-> [writes[k] EXCEPT !.reach = Min(@, reach)]]

TakeAppend(m) ==
  /\ HandleAppendEntries(n, m)
  /\ pendingWrites' = IF pendingWrites[n] = << >> \/ ~Holds(log[n], m.previous, m.previousTerm) THEN pendingWrites
              ELSE [pendingWrites EXCEPT ![n] = Capped(@, Merged(log[n], m).kept)]

Replication ==
  \/ Now.op \in {"put", "put-change"} /\ ClientRequest(n, [k \in 1..A(1) |-> Command]) /\ UNCHANGED pendingWrites
  \/ /\ Is("append")
     /\ CanBeSent(term[n], A(1), A(2), A(3), A(4), A(5), A(6))
     /\ IF incoming[n] = << >> THEN TakeAppend(AppendRequest(term[n], A(2), A(4), A(6))) ELSE Same
  \/ /\ Is("covered-by-snapshot")  \* the member has the snapshot's entries already, so both logs match up to it
     /\ CanBeSent(term[n], A(1), A(2), A(3), 0, 0, A(2))
     /\ IF Holds(log[n], A(2), A(3))
        THEN TakeAppend(AppendRequest(term[n], A(2), 0, A(2)))
        ELSE role' = [role EXCEPT ![n] = "follower"] /\ UNCHANGED pendingWrites
             /\ UNCHANGED <<memory, commit, match, incoming, reading, storage, elections, sent, replies, history,
                            budget>>
  \/ Is("commit") /\ AdvanceCommit(n, A(1)) /\ UNCHANGED pendingWrites
  \/ Is("start-read") /\ StartRead(n) /\ UNCHANGED pendingWrites
  \/ Is("receive-round") /\ UNCHANGED pendingWrites
     /\ IF A(1) <= ackRound[term[n]][n] THEN UNCHANGED vars ELSE ReceiveRound(n, A(1))

\* Raft.tla has one read at a time.  Here a newer one may be added, when a
\* membership change makes a leader start another round.
Waiting ==
  \/ /\ Is("wait-read") /\ reading' = [reading EXCEPT ![n] = NoRead]
     /\ waiting' = [waiting EXCEPT ![n] = @ \cup ({reading[n]} \ {NoRead})]
     /\ UNCHANGED <<memory, role, commit, match, incoming, storage, elections, sent, replies, history, budget>>
  \/ /\ Is("leader") /\ BecomeLeader(n) /\ waiting' = [waiting EXCEPT ![n] = {}]
  \/ /\ Is("finish-read") /\ UNCHANGED waiting
     /\ reading[n] # NoRead /\ reading[n].index = A(1) /\ FinishRead(n)
  \/ /\ Is("finish-read") /\ role[n] = "leader" /\ UNCHANGED vars
     /\ \E read \in waiting[n] :
          /\ read.index = A(1)
          /\ IsQuorum(n, {n} \cup {j \in Server : ackRound[term[n]][j] >= read.round})
          /\ waiting' = [waiting EXCEPT ![n] = @ \ {read}]

-----------------------------------------------------------------------------
(* The disk.                                                               *)

\* Term, vote and the end of the log must be those in memory, if present.
RequestWrite ==
  /\ Is("request-write")
  /\ A(2) >= 0 => A(2) = term[n] /\ ServerOf(A(3)) = vote[n]
  /\ A(4) > 0 => Len(log[n]) = A(4) /\ LastTerm(log[n]) = A(5)
  /\ pendingWrites' = [pendingWrites EXCEPT ![n] = Append(@,
       [id |-> A(1), image |-> Image(n), first |-> A(6), reach |-> Len(log[n])])]
  /\ UNCHANGED vars

\* The newest confirmed write confirms all before it.
Confirmed(id) == {k \in 1..Len(pendingWrites[n]) : pendingWrites[n][k].id <= id}
Last(S) == CHOOSE k \in S : \A other \in S : other <= k
Rest(k) == SubSeq(pendingWrites[n], k + 1, Len(pendingWrites[n]))

DiskConfirms ==
  /\ Is("persisted")
  /\ IF Confirmed(A(1)) = {} THEN Same
     ELSE LET k == Last(Confirmed(A(1))) IN
          /\ Write(n, pendingWrites[n][k].image, pendingWrites[n][k].reach)
          /\ pendingWrites' = [pendingWrites EXCEPT ![n] = Rest(k)]

\* The log is replaced at some time between the request and the result.
Restoring ==
  \/ /\ Is("restore") /\ ReceiveSnapshot(n, A(1)) /\ LastTerm(incoming'[n]) = A(2)
     /\ UNCHANGED pendingWrites
  \/ /\ Is("restored") /\ Len(incoming[n]) = A(1) /\ RestoreSnapshot(n)
     /\ pendingWrites' = [pendingWrites EXCEPT ![n] = [k \in 1..Len(@) |->
          [@[k] EXCEPT !.image.log = incoming[n], !.first = 0, !.reach = 0]]]
  \/ /\ Is("restore-failed") /\ incoming' = [incoming EXCEPT ![n] = << >>]
     /\ UNCHANGED <<memory, role, commit, match, reading, storage, elections, sent, replies, history, budget,
                    pendingWrites>>

\* What a crash may leave: the confirmed writes and any prefix of the others,
\* the last of them torn: its term and vote, its entries, or some of these.
Before(k) == IF k = 1 THEN disk[n] ELSE pendingWrites[n][k - 1].image
Torn(k, last) ==
  LET write == pendingWrites[n][k]
      isCut == write.first > 0 /\ write.first <= last /\ last <= Len(write.image.log)
      logs == {Before(k).log, write.image.log}
              \cup (IF isCut THEN {SubSeq(write.image.log, 1, last)} ELSE {})
      states == {Before(k), write.image}
  IN {[term |-> st.term, vote |-> st.vote, log |-> l] : st \in states, l \in logs}

Survivors(last) ==
  LET written == {disk[n]} \cup UNION {Torn(k, last) : k \in 1..Len(pendingWrites[n])}
  IN written \cup (IF incoming[n] = << >> THEN {} ELSE {[st EXCEPT !.log = incoming[n]] : st \in written})

Survive ==
  /\ Is("survive")
  /\ \E image \in Survivors(A(3)) :
       /\ image.term = A(1) /\ image.vote = ServerOf(A(2))
       /\ Len(image.log) = A(3) /\ LastTerm(image.log) = A(4)
       /\ disk' = [disk EXCEPT ![n] = image]
       \* As in Write, a vote counts once it is on disk, even if the crash came before the confirmation.
       /\ votes' = IF image.vote # None THEN votes \cup {<<image.term, n, image.vote>>} ELSE votes
  /\ pendingWrites' = [pendingWrites EXCEPT ![n] = << >>]
  /\ UNCHANGED <<memory, volatile, synced, topTerm, requests, preVotes, sent, replies, history, budget>>

Disk ==
  \/ RequestWrite \/ DiskConfirms \/ Restoring \/ Survive
  \/ Is("crash") /\ Crash(n, Min(A(1), commit[n])) /\ UNCHANGED pendingWrites
  \/ /\ Is("recover-commit")  \* proved by the log itself: Membership!LastChangeButOne
     /\ A(1) <= Len(chosen) /\ (A(1) > 0 => Holds(log[n], A(1), chosen[A(1)].term))
     /\ commit' = [commit EXCEPT ![n] = Max(@, A(1))]
     /\ UNCHANGED <<memory, role, match, incoming, reading, storage, elections, sent, replies, history, budget,
                    pendingWrites>>

-----------------------------------------------------------------------------
(* Checks of sent messages, applied entries and resulting states.          *)

RoleNames == <<"follower", "pre-candidate", "candidate", "leader">>

Checks ==
  \/ /\ Is("sent-vote-request") /\ Same
     /\ NamedVoteRequest(IF A(1) = 1 THEN "pre-vote" ELSE "vote", A(2), n, A(3), A(4)) \in requests
  \/ Is("sent-vote") /\ IsDurable(n) /\ <<term[n], n, A(1)>> \in votes /\ Same
  \/ /\ Is("sent-ack") /\ IsDurable(n) /\ Same
     /\ A(1) <= ack[term[n]][n] \/ A(1) <= Min(commit[n], synced[n])
  \/ /\ Is("sent-append") /\ role[n] = "leader" /\ A(6) <= sent[term[n]].round /\ Same
     /\ CanBeSent(term[n], n, A(1), A(2), A(3), A(4), A(5)) /\ A(5) = commit[n]
  \/ /\ Is("sent-notice") /\ role[n] = "leader" /\ Same  \* of entries that a follower acknowledged
     /\ A(2) <= ack[term[n]][A(1)]
  \/ Is("received-notice") /\ A(1) <= synced[n] /\ Same
  \/ Is("sent-snapshot") /\ A(1) <= commit[n] /\ TermAt(log[n], A(1)) = A(2) /\ Same
  \/ Is("sent-commit") /\ A(1) <= commit[n] /\ TermAt(log[n], A(1)) = A(2) /\ Same
  \/ /\ Is("apply") /\ disk[n].term = term[n] /\ Same
     /\ A(1) <= commit[n] /\ A(1) <= synced[n] /\ TermAt(log[n], A(1)) = A(2)
  \/ Is("served-read") /\ A(1) <= Len(chosen) /\ Same
  \* raft.proof has the reads of clients and followers
  \/ (Is("request-read") \/ Is("ask-read") \/ Is("answer-read")) /\ Same
  \/ /\ Is("finish-asked-read") /\ role[n] = "leader" /\ Same
     /\ A(2) = commit[n] /\ TermAt(log[n], A(2)) = term[n] /\ IsQuorum(n, {n, A(3)})
  \/ /\ Is("state") /\ Same
     /\ role[n] = RoleNames[A(1)] /\ term[n] = A(2) /\ vote[n] = ServerOf(A(3))
     /\ commit[n] = A(4) /\ Len(log[n]) = A(5)

-----------------------------------------------------------------------------
(* Initial states and membership changes.                                  *)

\* The voters that a step lists after its first k arguments.
Named(k) == {A(j) : j \in (k + 1)..Len(Now.arguments)}

\* Founding members may start with common entries before there is a leader.
FirstLog == [k \in 1..A(1) |-> Entry(1, Command)]
Found ==
  /\ Is("found") /\ log[n] = << >> /\ term[n] = 0
  /\ IF chosen = << >> THEN chosen' = FirstLog ELSE IsPrefix(FirstLog, chosen) /\ UNCHANGED chosen
  /\ term' = [term EXCEPT ![n] = 1] /\ topTerm' = Max(topTerm, 1)
  /\ log' = [log EXCEPT ![n] = FirstLog] /\ synced' = [synced EXCEPT ![n] = A(1)]
  /\ disk' = [disk EXCEPT ![n] = [term |-> 1, vote |-> None, log |-> FirstLog]]
  /\ commit' = [commit EXCEPT ![n] = A(1)]
  /\ sent' = [sent EXCEPT ![1].commit = A(1)]
  /\ UNCHANGED <<vote, role, match, incoming, reading, requests, preVotes, votes, replies, elected,
                 completedReads, budget, pendingWrites, memberships>>

\* The voters after entry `index`, as far as any member has applied the log.
KnownAt(index) == {k \in DOMAIN agreedVoters : k <= index}
ConfigAt(index) == IF KnownAt(index) = {} THEN {} ELSE agreedVoters[Last(KnownAt(index))]
Agree(index, voters) ==
  IF index \in DOMAIN agreedVoters THEN agreedVoters[index] = voters /\ UNCHANGED agreedVoters
  ELSE agreedVoters' = agreedVoters @@ (index :> voters)

\* Founding members know the initial voters; a joining member knows none.
Begin ==
  /\ Is("begin") /\ term[n] = 0 /\ log[n] = << >> /\ Same
  /\ config' = [config EXCEPT ![n] = Named(0)]
  /\ IF Named(0) = {} THEN UNCHANGED agreedVoters ELSE Agree(0, Named(0))

OneApart(a, b) == Cardinality((a \ b) \cup (b \ a)) <= 1

Changes ==
  /\ Same /\ config' = [config EXCEPT ![n] = Named(1)]
  /\ \/ /\ Is("change") /\ A(1) <= commit[n] /\ A(1) <= synced[n]
        /\ OneApart(ConfigAt(A(1) - 1), Named(1)) /\ Agree(A(1), Named(1))
     \* A restart or a snapshot restores a configuration that a member has
     \* applied.
     \/ /\ Is("recover-config") /\ A(1) <= commit[n]
        /\ ConfigAt(A(1)) = Named(1) \/ (A(1) = 0 /\ Named(1) = {})
        /\ UNCHANGED agreedVoters

-----------------------------------------------------------------------------
TraceInit ==
  /\ Init /\ at = 1 /\ pendingWrites = [s \in Server |-> << >>]
  /\ waiting = [s \in Server |-> {}]
  /\ config = [s \in Server |-> {}] /\ agreedVoters = << >>

TraceNext ==
  /\ at <= Len(Steps) /\ at' = at + 1
  /\ \/ /\ UNCHANGED memberships
        /\ \/ UNCHANGED pendingWrites /\ Waiting
           \/ UNCHANGED waiting /\ UNCHANGED pendingWrites /\ Elections
           \/ UNCHANGED waiting /\ (Replication \/ Disk \/ Checks)
     \/ UNCHANGED waiting /\ (Found \/ Begin \/ Changes)

TraceSpec == TraceInit /\ [][TraceNext]_<<vars, at, pendingWrites, waiting, memberships>>

\* The position in the trace identifies a state, so that TLC need not hash the
\* logs.
Place == at
=============================================================================
