------------------------------ MODULE Progress ------------------------------
(***************************************************************************)
(* Of three voters, two have working disks and reach each other.  From any *)
(* state, an entry is then committed within MaxRounds election timeouts.   *)
(* The third voter may lose any message in either direction, and its disk  *)
(* may hang.  The actions are the lemmas of progress.proof, whose names    *)
(* stand in brackets.  Pre-vote and check-quorum are on.                   *)
(*                                                                         *)
(* Time passes in rounds of one election timeout, and a timer counts the   *)
(* ends of rounds.  A timeout is 1 to 1.5 rounds long, so it ends when the *)
(* count is 1 or 2.  Of terms and logs, only their order is kept.          *)
(*                                                                         *)
(* The assumption on randomness: at most MaxUnlucky times, the two healthy *)
(* voters time out together, or the third gets a pre-vote before they have *)
(* a leader.  Nothing is assumed about it once they have one.              *)
(*                                                                         *)
(* Left out: delays (votes and heartbeats arrive at once or never, and a   *)
(* healthy follower catches up within one round), restarts, transfers, and *)
(* changes of the membership.  A commit by the third voter would only end  *)
(* a behaviour earlier.                                                    *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
  Healthy, Third,
  StallRounds,    \* the limit of a leader without progress, plus one round until its check
  StalledBefore,  \* the voters that may have given way once since they last learned of a commit
  MaxUnlucky, MaxRounds

VARIABLES
  term,     \* by voter: the number of lower terms that voters have
  role,     \* by voter: "leader", "led" if it knows a leader, or "alone"
  timer,    \* by voter: rounds since its timeout began; for a leader, rounds without a commit
  stalls,   \* by voter: how often it has given way
  ahead,    \* a healthy voter whose log is at least as up to date as that of the other
  unlucky,  \* how often the assumption on randomness was used
  round

vars == <<term, role, timer, stalls, ahead, unlucky, round>>
Voter == Healthy \cup {Third}
Symmetry == Permutations(Healthy)
Other(s) == CHOOSE o \in Healthy : o # s

Ranks(t) == [s \in Voter |-> Cardinality({t[o] : o \in {p \in Voter : t[p] < t[s]}})]
\* The next term of s lies below the next higher one, or equals it.  Both are doubled, to leave room.
NextTerms(s) == {2 * term[s] + 1} \cup {2 * term[o] : o \in {p \in Voter : term[p] = term[s] + 1}}
Raise(S, t) == term' = Ranks([s \in Voter |-> IF s \in S THEN t ELSE 2 * term[s]])
IsFree(t) == \A s \in Voter : role[s] = "leader" => 2 * term[s] # t  \* Raft!ElectionSafety

Leads(s) == role[s] = "leader" /\ role[Other(s)] = "led" /\ term[Other(s)] = term[s]
IsSettled == \E s \in Healthy : Leads(s)
\* [proposal-is-appended] [rejection-lowers-index] [acknowledgement-ends-wait] [entries-are-taken]
\* [write-is-acknowledged] [majority-commits] [own-write-commits]
HasCommitted == \E s \in Healthy : Leads(s) /\ timer[s] = 2

\* [lease-protects-leader] A lease on the third voter may end early, when its connection breaks.
HasLease(s) == role[s] = "leader" \/ IsSettled
MayHaveLease(s) == role[s] = "leader" \/ (role[s] = "led" /\ timer[s] < 2)

\* [tick-counts] [head-start-ends-with-commit] The third voter may be arbitrarily fast or slow, but keeps its head start.
HeadStart(s) == IF stalls[s] > 0 THEN 3 ELSE 0
Earliest(s) == IF s = Third /\ stalls[s] = 0 THEN 0 ELSE 1 + HeadStart(s)
Latest(s) == 2 + HeadStart(s)
StallLimit == StallRounds * (stalls[Third] + 1)
TimerMax(s) == IF s = Third THEN (IF role[s] = "leader" THEN StallLimit ELSE Earliest(s))
               ELSE (IF role[s] = "leader" THEN 0 ELSE Latest(s))
MayTimeOut(s) == role[s] # "leader" /\ ~IsSettled /\ (role[s] = "led" \/ timer[s] >= Earliest(s))

Init ==
  /\ term \in {t \in [Voter -> 0..2] : t = Ranks(t)}
  /\ role \in {r \in [Voter -> {"leader", "led", "alone"}] : r[Third] # "led"}
  /\ \A s \in Voter : role[s] = "leader" =>
       /\ {o \in Voter : term[o] >= term[s]} # {s}
       /\ {o \in Voter : term[o] = term[s] /\ role[o] = "leader"} = {s}
  /\ stalls \in {[s \in Voter |-> IF s \in S THEN 1 ELSE 0] : S \in SUBSET StalledBefore}
  /\ ahead = CHOOSE s \in Healthy : TRUE
  /\ timer \in {(ahead :> a) @@ (Other(ahead) :> b) @@ (Third :> c) :
                  a \in 0..TimerMax(ahead), b \in 0..TimerMax(Other(ahead)), c \in 0..TimerMax(Third)}
  /\ unlucky = 0
  /\ round = 0

\* [timer-is-not-delayed] [refused-vote-does-not-delay] Only the voters in Restarted, and former leaders, get a new timeout.
Change(Alone, Leaders, Restarted) ==
  /\ role' = [s \in Voter |-> IF s \in Leaders THEN "leader" ELSE IF s \in Alone THEN "alone" ELSE role[s]]
  /\ timer' = [s \in Voter |-> IF s \in Restarted \/ (s \in Alone /\ role[s] = "leader") THEN 0 ELSE timer[s]]

IsUnluckyIf(condition) == unlucky' = (IF condition THEN unlucky + 1 ELSE unlucky) /\ unlucky' <= MaxUnlucky

\* [old-leader-learns-term] [newer-term-is-adopted]
LearnTerm(s, o) ==
  /\ role[s] # "led" /\ term[s] < term[o]
  /\ Raise({s}, 2 * term[o]) /\ Change({s}, {}, {})
  /\ UNCHANGED <<stalls, ahead, unlucky, round>>

\* [heartbeat-is-sent] [leader-is-followed] Entries of the third voter may put this follower ahead.
Heartbeat(l, s) ==
  /\ role[l] = "leader" /\ l # s /\ term[s] <= term[l]
  /\ Raise({s}, 2 * term[l])
  /\ role' = [role EXCEPT ![s] = "led"]
  /\ timer' = [timer EXCEPT ![s] = 0]
  /\ ahead' \in IF l = Third THEN {ahead, s} ELSE {l}
  /\ UNCHANGED <<stalls, unlucky, round>>

\* [timeout-starts-campaign] [pre-vote-is-granted] [candidate-asks] [vote-is-granted] [vote-is-sent] [majority-elects]
Campaign(s) == MayTimeOut(s) /\ \E t \in NextTerms(s) :
  LET o == Other(s)
      mayRefuse == 2 * term[o] >= t \/ MayHaveLease(o) \/ s # ahead
  IN /\ \/ \E v \in {o, Third} :  \* v grants its pre-vote and its vote
             /\ 2 * term[v] <= t /\ role[v] # "leader" /\ IsFree(t)
             /\ Raise({s, v}, t) /\ Change({v}, {s}, {s, v}) /\ ahead' = s
        \* [pre-vote-disturbs-nobody] [old-candidate-learns-term] [used-term-is-reported]
        \/ /\ mayRefuse
           /\ Raise({s}, IF 2 * term[o] >= t THEN 2 * term[o] ELSE 2 * term[s])
           /\ Change({s}, {}, {s}) /\ UNCHANGED ahead
        \* The third voter grants the pre-vote, but its vote does not arrive.  [candidate-spreads-term]
        \/ /\ mayRefuse /\ 2 * term[o] < t /\ 2 * term[Third] <= t /\ role[Third] # "leader"
           /\ \E S \in {{s}, Healthy} :
                /\ IF o \in S THEN s # ahead /\ ~HasLease(o) ELSE MayHaveLease(o)
                /\ Raise(S, t) /\ Change(S, {}, {s}) /\ UNCHANGED ahead
     /\ IsUnluckyIf(role[o] = "leader")  \* a timeout in the moment before the first heartbeat arrives
     /\ UNCHANGED <<stalls, round>>

SplitVote ==
  /\ IsUnluckyIf(TRUE)
  /\ {s \in Healthy : MayTimeOut(s) /\ term[s] = term[ahead]} = Healthy
  /\ \E t \in NextTerms(ahead) : Raise(Healthy, t)
  /\ Change(Healthy, {}, Healthy)
  /\ UNCHANGED <<stalls, ahead, round>>

\* The third voter gets a pre-vote.  The voters in S then vote for it, and it may hear of that.
ThirdCampaigns ==
  /\ role[Third] # "leader" /\ timer[Third] >= Earliest(Third)
  /\ IsUnluckyIf(~IsSettled)
  /\ \E t \in NextTerms(Third) :
       LET willing == {s \in Healthy : 2 * term[s] <= t /\ ~HasLease(s)}
       IN /\ willing # {}
          /\ \E S \in SUBSET willing : \E winners \in IF S # {} /\ IsFree(t) THEN {{}, {Third}} ELSE {{}} :
               Raise(S \cup {Third}, t) /\ Change(S, winners, S \cup {Third})
  /\ UNCHANGED <<stalls, ahead, round>>

\* [unheard-leader-gives-way] [stalled-leader-gives-way]  A healthy leader stays: [working-leader-stays] [role-is-kept]
ThirdGivesWay ==
  /\ role[Third] = "leader" /\ timer[Third] > 0
  /\ Change({Third}, {}, {})
  /\ \E n \in {0, 1} : (n = 1 => timer[Third] >= StallRounds - 1) /\ stalls' = [stalls EXCEPT ![Third] = @ + n]
  /\ UNCHANGED <<term, ahead, unlucky, round>>

\* A round ends only when all that must happen in it has happened.
\* [check-comes-nearer] [waiting-is-counted] [only-replies-count] [reply-is-no-progress]
EndRound ==
  /\ IF IsSettled THEN TRUE ELSE \A s \in Healthy : role[s] # "leader" /\ timer[s] < Latest(s)
  /\ role[Third] = "leader" => timer[Third] < StallLimit
  /\ timer' = [s \in Voter |->
       IF role[s] = "leader" THEN timer[s] + 1
       ELSE IF s # Third /\ IsSettled THEN 0
       ELSE IF timer[s] < TimerMax(s) THEN timer[s] + 1 ELSE timer[s]]
  /\ round' = round + 1
  /\ UNCHANGED <<term, role, stalls, ahead, unlucky>>

\* What the lemmas guarantee, whatever the links of the third voter do.
Guaranteed == \/ EndRound \/ ThirdGivesWay
              \/ \E s \in Healthy : Campaign(s) \/ (~IsSettled /\ Heartbeat(s, Other(s))) \/ LearnTerm(s, Other(s))

Next == /\ ~HasCommitted
        /\ \/ Guaranteed \/ SplitVote \/ ThirdCampaigns
           \/ \E s \in Healthy : Heartbeat(Third, s) \/ LearnTerm(s, Third) \/ LearnTerm(Third, s)

Spec == Init /\ [][Next]_vars

CommitsInTime == round <= MaxRounds
\* A state without a step would satisfy CommitsInTime for no reason.
NeverBlocks == ENABLED Guaranteed
=============================================================================
