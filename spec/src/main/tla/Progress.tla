------------------------------ MODULE Progress ------------------------------
(***************************************************************************)
(* Of three voters, two have working disks and reach each other.  A client *)
(* repeats one write at both of them.  That write is committed within      *)
(* MaxRounds election timeouts after the start or after the last setback.  *)
(* The third voter may lose any message in either direction, and its disk  *)
(* may hang.  The actions are the lemmas of progress.proof, whose names    *)
(* stand in brackets.  Pre-vote and check-quorum are on.                   *)
(*                                                                         *)
(* A setback is an event that only the random timeouts make rare: a split  *)
(* vote, a pre-vote for the third voter before the others have a leader,   *)
(* or a timeout just before the first heartbeat.  A commit of the third    *)
(* voter's empty entry counts as one too.  There may be any number of      *)
(* them, so the third voter can be elected and stall again and again.      *)
(*                                                                         *)
(* Time passes in rounds of one election timeout, and a timer counts the   *)
(* ends of rounds.  A timeout is 1 to 1.5 rounds long, so it ends when the *)
(* count is 1 or 2.  Of the terms, only their order is kept.  A log is its *)
(* place in the order "is more up to date", and whether it has the write.  *)
(* The log of the third voter is whatever does the most harm.              *)
(*                                                                         *)
(* Left out: slow disks and links (votes and heartbeats arrive at once or  *)
(* never, and a healthy follower catches up within one round), restarts,   *)
(* transfers, and changes of the membership.                               *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
  Healthy, Third,
  StallRounds,      \* a follower's wait before it reports the write, the leader's limit, and the time until its check
  HeadStartRounds,  \* how much later a voter may campaign that has given way
  StalledBefore,    \* the voters that may have given way before the start
  MaxRounds

VARIABLES
  term,         \* by voter: the number of lower terms that voters have
  role,         \* by voter: "leader", "led" if it knows a leader, "candidate" if nobody has answered it, or "alone"
  timer,        \* by voter: rounds since its timeout began; for a leader, rounds without a commit
  stalls,       \* by voter: 1 if it has given way, once or often, since it learned of a commit
  log,          \* by healthy voter: 1 if its log is more up to date than that of the other, else 0
  holders,      \* the healthy voters that have the write from a healthy leader
  isCommitted,  \* whether the write is committed
  round         \* since the last setback

logs == <<log, holders, isCommitted>>
vars == <<term, role, timer, stalls, logs, round>>
Voter == Healthy \cup {Third}
Symmetry == Permutations(Healthy)
Other(s) == CHOOSE o \in Healthy : o # s

Ahead(S) == [s \in Healthy |-> IF s \in S THEN 1 ELSE 0]
MayVoteFor(v, s) == IF v = Third THEN TRUE ELSE log[v] <= log[s]

Ranks(t) == [s \in Voter |-> Cardinality({t[o] : o \in {p \in Voter : t[p] < t[s]}})]
\* The next term of s lies below the next higher one, or equals it.  Both are doubled, to leave room.
NextTerms(s) == {2 * term[s] + 1} \cup {2 * term[o] : o \in {p \in Voter : term[p] = term[s] + 1}}
Raise(S, t) == term' = Ranks([s \in Voter |-> IF s \in S THEN t ELSE 2 * term[s]])
IsFree(t) == \A s \in Voter : role[s] = "leader" => 2 * term[s] # t  \* Raft!ElectionSafety

Follows(s, l) == role[l] = "leader" /\ role[s] = "led" /\ term[s] = term[l]
IsSettled == \E s \in Healthy : Follows(Other(s), s)

\* [lease-protects-leader] A lease on the third voter may end early, when its connection breaks.
HasLease(s) == role[s] = "leader" \/ IsSettled
MayHaveLease(s) == role[s] = "leader" \/ (role[s] = "led" /\ timer[s] < 2)

\* [tick-counts] [head-start-fades] A head start may have faded, and the third voter may be arbitrarily fast or slow.
HeadStart(s) == IF stalls[s] > 0 THEN HeadStartRounds ELSE 0
Earliest(s) == IF s = Third THEN 0 ELSE 1
Latest(s) == 2 + HeadStart(s)
StallLimit == StallRounds
TimerMax(s) == IF s = Third THEN Earliest(s) ELSE Latest(s)
MayTimeOut(s) == role[s] # "leader" /\ ~IsSettled /\ (role[s] = "led" \/ timer[s] >= Earliest(s))

\* Any terms, roles and logs.  Each timer has just begun, so that each wait has its full length.
Init ==
  /\ term \in {t \in [Voter -> 0..2] : t = Ranks(t)}
  /\ role \in {r \in [Voter -> {"leader", "led", "alone"}] : r[Third] # "led"}
  /\ log \in {Ahead({})} \cup {Ahead({s}) : s \in Healthy}
  /\ \A s \in Voter : role[s] = "leader" =>
       /\ {o \in Voter : term[o] >= term[s]} # {s}
       /\ {o \in Voter : term[o] = term[s] /\ role[o] = "leader"} = {s}
       /\ s \in Healthy => (term[Other(s)] <= term[s] => log[Other(s)] = 0)
  /\ stalls \in {[s \in Voter |-> IF s \in S THEN 1 ELSE 0] : S \in SUBSET StalledBefore}
  /\ timer = [s \in Voter |-> 0]
  /\ holders = {} /\ isCommitted = FALSE /\ round = 0

\* [timer-is-not-delayed] [refused-vote-does-not-delay] Only the voters in Restarted, and former leaders, get a new timeout.
Change(roles, Restarted) ==
  /\ role' = roles @@ role
  /\ timer' = [s \in Voter |-> IF s \in Restarted \/ (s \in DOMAIN roles /\ role[s] = "leader") THEN 0 ELSE timer[s]]
Alone(S) == [s \in S |-> "alone"]

Refused(s) == Change(Alone({s}), {s})

IsSetbackIf(condition) == round' = IF condition THEN 0 ELSE round

-----------------------------------------------------------------------------
(* The log.                                                                *)

\* [majority-elects] The winner appends the empty entry of its term.
Wins(s, S, t) ==
  /\ IsFree(t) /\ Raise(S \cup {s}, t) /\ Change((s :> "leader") @@ Alone(S), S \cup {s})
  /\ log' = (IF s = Third THEN log ELSE Ahead({s})) /\ UNCHANGED <<holders, isCommitted>>

\* [proposal-is-forwarded] [proposal-is-appended]
AppendWrite(l) ==
  /\ l \notin holders /\ Follows(Other(l), l)
  /\ log' = Ahead({l}) /\ holders' = holders \cup {l}
  /\ UNCHANGED <<term, role, timer, stalls, isCommitted, round>>

\* [rejection-lowers-index] [acknowledgement-ends-wait] [entries-are-taken] The leader's log replaces the follower's.
Replicate(l, s) ==
  /\ Follows(s, l) /\ log[s] < log[l]
  /\ log' = Ahead({})
  /\ holders' = IF l \in holders THEN Healthy ELSE {}
  /\ UNCHANGED <<term, role, timer, stalls, isCommitted, round>>

\* Entries of the third voter put this follower ahead, or level with the other, and may replace the write.
ThirdReplicates(s) ==
  /\ Follows(s, Third)
  /\ log' \in {Ahead({s}), Ahead({})} /\ holders' = {}
  /\ UNCHANGED <<term, role, timer, stalls, isCommitted, round>>

\* [write-is-acknowledged] [majority-commits] [own-write-commits]
Commit(l) ==
  /\ Follows(Other(l), l) /\ log = Ahead({}) /\ l \in holders
  /\ isCommitted' = TRUE
  /\ UNCHANGED <<term, role, timer, stalls, log, holders, round>>

\* The link of the third voter passes its empty entry, but not the write.
ThirdCommitsEmptyEntry ==
  /\ \E s \in Healthy : Follows(s, Third)
  /\ stalls' = [stalls EXCEPT ![Third] = 0] /\ timer' = [timer EXCEPT ![Third] = 0]
  /\ IsSetbackIf(TRUE)
  /\ UNCHANGED <<term, role, logs>>

-----------------------------------------------------------------------------
(* Elections.                                                              *)

\* [old-leader-learns-term] [newer-term-is-adopted]
LearnTerm(s, o) ==
  /\ role[s] # "led" /\ term[s] < term[o]
  /\ Raise({s}, 2 * term[o]) /\ Change(Alone({s}), {})
  /\ UNCHANGED <<stalls, logs, round>>

\* [heartbeat-is-sent] [leader-is-followed]
Heartbeat(l, s) ==
  /\ role[l] = "leader" /\ l # s /\ term[s] <= term[l] /\ ~(Follows(s, l) /\ timer[s] = 0)
  /\ Raise({s}, 2 * term[l]) /\ Change(s :> "led", {s})
  /\ UNCHANGED <<stalls, logs, round>>

\* The healthy voter s asks the other one for its vote in term t.
\* [candidate-asks] [candidate-spreads-term] [vote-is-granted] [vote-is-sent] [used-term-is-reported]
AskForVotes(s, t) ==
  LET o == Other(s) IN
  \/ \E v \in {o, Third} : 2 * term[v] <= t /\ role[v] # "leader" /\ MayVoteFor(v, s) /\ Wins(s, {v}, t)
  \/ /\ 2 * term[o] >= t  \* it may have voted for another candidate
     /\ Raise({s}, 2 * term[o]) /\ Change(Alone({s}), {s}) /\ UNCHANGED logs
  \/ /\ 2 * term[o] < t /\ ~HasLease(o) /\ (log[o] > log[s] \/ ~IsFree(t))
     /\ Raise(Healthy, t) /\ Change(Alone(Healthy), {s}) /\ UNCHANGED logs
  \/ /\ 2 * term[o] < t /\ MayHaveLease(o)
     /\ Raise({s}, t) /\ Change(s :> "candidate", {s}) /\ UNCHANGED logs

\* [timeout-starts-campaign] [pre-vote-is-granted] [lower-rival-yields]
Campaign(s) == MayTimeOut(s) /\ role[s] # "candidate" /\ \E t \in NextTerms(s) :
  LET o == Other(s) IN
  /\ \/ /\ \E v \in {o, Third} : 2 * term[v] <= t /\ role[v] # "leader" /\ MayVoteFor(v, s)
        /\ AskForVotes(s, t)
     \* [pre-vote-disturbs-nobody] [old-candidate-learns-term]
     \/ /\ 2 * term[o] >= t \/ MayHaveLease(o) \/ log[o] > log[s]
        /\ Raise({s}, IF 2 * term[o] >= t THEN 2 * term[o] ELSE 2 * term[s])
        /\ Refused(s) /\ UNCHANGED logs
  /\ IsSetbackIf(role[o] = "leader")
  /\ UNCHANGED stalls

\* [candidate-asks-again] [campaign-is-kept]
AskAgain(s) ==
  /\ MayTimeOut(s) /\ role[s] = "candidate"
  /\ AskForVotes(s, 2 * term[s])
  /\ IsSetbackIf(role[Other(s)] = "leader")
  /\ UNCHANGED stalls

\* Both become candidates of one term, and refuse each other.
SplitVote ==
  /\ \A s \in Healthy : MayTimeOut(s) /\ term[s] = term[Other(s)]
  /\ \E s \in Healthy : \E t \in NextTerms(s) : Raise(Healthy, t)
  /\ Change(Alone(Healthy), Healthy)
  /\ IsSetbackIf(TRUE)
  /\ UNCHANGED <<stalls, logs>>

\* The third voter gets a pre-vote.  The voters in S then vote for it, and it may hear of that.
ThirdCampaigns ==
  /\ role[Third] # "leader" /\ timer[Third] >= Earliest(Third)
  /\ IsSetbackIf(~IsSettled)
  /\ \E t \in NextTerms(Third) :
       LET willing == {s \in Healthy : 2 * term[s] <= t /\ ~HasLease(s)}
       IN /\ willing # {}
          /\ \E S \in SUBSET willing :
               \/ S # {} /\ Wins(Third, S, t)
               \/ Raise(S \cup {Third}, t) /\ Change(Alone(S), S \cup {Third}) /\ UNCHANGED logs
  /\ UNCHANGED stalls

\* [unheard-leader-gives-way]  A healthy leader stays: [working-leader-stays] [role-is-kept]
ThirdIsUnheard ==
  /\ role[Third] = "leader" /\ timer[Third] > 0
  /\ Change(Alone({Third}), {})
  /\ UNCHANGED <<term, stalls, logs, round>>

\* [stalled-leader-gives-way] The write waits in its log, or at a follower: [forwarded-proposal-is-awaited]
ThirdStalls ==
  /\ role[Third] = "leader" /\ timer[Third] >= StallLimit - 2
  /\ Change(Alone({Third}), {})
  /\ stalls' = [stalls EXCEPT ![Third] = 1]
  /\ UNCHANGED <<term, logs, round>>

-----------------------------------------------------------------------------
\* A round ends only when all that must happen in it has happened.
\* [check-comes-nearer] [waiting-is-counted] [only-replies-count] [reply-is-no-progress]
EndRound ==
  /\ \A s \in Healthy : IF role[s] = "leader" THEN Follows(Other(s), s) /\ timer[s] = 0
                        ELSE IsSettled \/ timer[s] < Latest(s)
  /\ role[Third] = "leader" => timer[Third] < StallLimit
  /\ timer' = [s \in Voter |->
       IF role[s] = "leader" THEN timer[s] + 1
       ELSE IF s # Third /\ IsSettled THEN 0
       ELSE IF timer[s] < TimerMax(s) THEN timer[s] + 1 ELSE timer[s]]
  /\ round' = round + 1
  /\ UNCHANGED <<term, role, stalls, logs>>

\* What the lemmas guarantee, whatever the links of the third voter do.
Guaranteed ==
  \/ EndRound \/ ThirdStalls
  \/ \E s \in Healthy : \/ Campaign(s) \/ AskAgain(s) \/ Heartbeat(s, Other(s)) \/ LearnTerm(s, Other(s))
                        \/ AppendWrite(s) \/ Replicate(s, Other(s)) \/ Commit(s)

\* A commit of the write by the third voter would only end a behaviour earlier.
Possible ==
  \/ SplitVote \/ ThirdCampaigns \/ ThirdIsUnheard \/ ThirdCommitsEmptyEntry 
  \/ \E s \in Healthy : Heartbeat(Third, s) \/ ThirdReplicates(s) \/ LearnTerm(s, Third) \/ LearnTerm(Third, s)

Next == ~isCommitted /\ (Guaranteed \/ Possible)

Spec == Init /\ [][Next]_vars

CommitsInTime == round <= MaxRounds
\* A state without a step would satisfy CommitsInTime for no reason.
NeverBlocks == isCommitted \/ ENABLED Guaranteed
=============================================================================
