---------------------------- MODULE Membership -----------------------------
(***************************************************************************)
(* Membership changes: one server at a time (thesis 4), learners, and      *)
(* configurations that take effect when a member applies them, as in etcd, *)
(* not when they are appended, as in the thesis.  An election, and the     *)
(* replication to one member, are single steps, because this module is     *)
(* about which majorities decide.                                          *)
(*                                                                         *)
(* Configurations that take effect when applied require more rules:        *)
(* - a leader proposes a change only after it has applied the previous     *)
(*   one;                                                                  *)
(* - it does so only after an entry of its own term is committed           *)
(*   (necessary for changes that take effect when appended; within the     *)
(*   bounds here no model shows that it is necessary for these);           *)
(* - a member does not campaign while it knows of a committed change that  *)
(*   it has not applied; it may learn of one from vote replies;            *)
(* - a restarted member considers all but the last change in its log       *)
(*   committed; otherwise it could campaign with a configuration that is   *)
(*   two changes old.                                                      *)
(*                                                                         *)
(* Left out, and why.                                                      *)
(* - Messages, disks, pre-votes, reads, snapshots: Raft.tla has them for a *)
(*   fixed configuration.  A model of both would be too large.  A joining  *)
(*   member gets the log from its first entry on instead of a snapshot.    *)
(* - A follower's commit index between changes: it has no effect here.     *)
(* - The removal round of a removed leader: stepping down earlier or later *)
(*   is safe.  The round lets the others continue, which the simulation    *)
(*   checks.                                                               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
  Server,
  FirstVoters,    \* the initial configuration, which no log entry has
  MaxTerm, MaxLog, MaxChanges, MaxRestarts

VARIABLES
  term, log,
  leads,    \* whether a member leads its term
  commit,   \* highest index known to be committed
  applied,  \* index of the newest applied change, 0 for none
  match,    \* leader: last index at which each member's log is known to match
  elected,  \* history: <<term, server>> for every elected leader
  chosen,   \* history: all entries that any leader committed
  changes, restarts

vars == <<term, log, leads, commit, applied, match, elected, chosen, changes, restarts>>

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
IsPrefix(a, b) == Len(a) <= Len(b) /\ SubSeq(b, 1, Len(a)) = a
TermAt(l, n) == IF n = 0 THEN 0 ELSE l[n].term
LastTerm(l) == TermAt(l, Len(l))

-----------------------------------------------------------------------------
(* Configurations.                                                         *)

NoChange == [kind |-> "none", servers |-> {}]
Change(kind, s) == [kind |-> kind, servers |-> {s}]

Members(c) == c.voters \cup c.learners

IsAllowed(c, change) ==
  CASE change.kind \in {"add-voter", "add-learner"} -> change.servers \cap (c.voters \cup c.learners) = {}
    [] change.kind = "promote" -> change.servers \subseteq c.learners
    [] change.kind = "remove" -> \/ change.servers \subseteq c.learners
                                 \/ change.servers \subseteq c.voters /\ change.servers # c.voters
    \* One server leaves and another joins as a learner; LostDisk.tla proposes this.
    [] change.kind = "replace" -> /\ Cardinality(change.servers \cap Members(c)) = 1
                                  /\ c.voters \ change.servers # {}
    [] OTHER -> FALSE

Changed(c, change) ==
  CASE ~IsAllowed(c, change) -> c
    [] change.kind = "add-voter" -> [c EXCEPT !.voters = @ \cup change.servers]
    [] change.kind = "add-learner" -> [c EXCEPT !.learners = @ \cup change.servers]
    [] change.kind = "promote" -> [voters |-> c.voters \cup change.servers, learners |-> c.learners \ change.servers]
    [] change.kind = "remove" -> [voters |-> c.voters \ change.servers, learners |-> c.learners \ change.servers]
    [] change.kind = "replace" -> [voters |-> c.voters \ change.servers,
                                   learners |-> (c.learners \ change.servers) \cup (change.servers \ Members(c))]

RECURSIVE ConfigAt(_, _)
ConfigAt(l, n) ==
  IF n = 0 THEN [voters |-> FirstVoters, learners |-> {}]
  ELSE Changed(ConfigAt(l, n - 1), l[n].change)

Config(i) == ConfigAt(log[i], applied[i])
ChangesIn(l, after, through) == {n \in (after + 1)..through : l[n].change # NoChange}
IsMajority(S, voters) == 2 * Cardinality(S \cap voters) > Cardinality(voters)
Newest(S) == IF S = {} THEN 0 ELSE CHOOSE n \in S : \A m \in S : m <= n

Init ==
  /\ term = [i \in Server |-> 0]
  /\ log = [i \in Server |-> << >>]
  /\ leads = [i \in Server |-> FALSE]
  /\ commit = [i \in Server |-> 0]
  /\ applied = [i \in Server |-> 0]
  /\ match = [i \in Server |-> [j \in Server |-> 0]]
  /\ elected = {} /\ chosen = << >>
  /\ changes = 0 /\ restarts = 0

-----------------------------------------------------------------------------
IsUpToDate(i, j) ==
  \/ LastTerm(log[i]) > LastTerm(log[j])
  \/ LastTerm(log[i]) = LastTerm(log[j]) /\ Len(log[i]) >= Len(log[j])

\* i knows of no committed change that it has not applied, and neither do its
\* voters, whose replies include their commit index.
MayCampaign(i, Q) ==
  /\ i \in Config(i).voters
  /\ \A j \in Q : ChangesIn(log[i], applied[i], Min(commit[j], Len(log[i]))) = {}

\* i becomes leader with the votes of Q, in a term t that is new to all of them
\* (earlier campaigns may have failed), and appends an entry.
BecomeLeader(i, Q, t) ==
  /\ i \in Q /\ t <= MaxTerm /\ Len(log[i]) < MaxLog
  /\ (\A j \in Q : term[j] < t) /\ (\E j \in Q : term[j] = t - 1)
  /\ Q \subseteq Config(i).voters /\ IsMajority(Q, Config(i).voters)
  /\ MayCampaign(i, Q)
  /\ \A j \in Q : IsUpToDate(i, j)
  /\ term' = [j \in Server |-> IF j \in Q THEN t ELSE term[j]]
  /\ leads' = [j \in Server |-> IF j \in Q THEN j = i ELSE leads[j]]
  /\ log' = [log EXCEPT ![i] = Append(@, [term |-> t, change |-> NoChange])]
  /\ match' = [j \in Server |-> IF j \in Q THEN [k \in Server |-> 0] ELSE match[j]]
  /\ elected' = elected \cup {<<t, i>>}
  /\ UNCHANGED <<commit, applied, chosen, changes, restarts>>

ClientRequest(i) ==
  /\ leads[i] /\ Len(log[i]) < MaxLog
  /\ log' = [log EXCEPT ![i] = Append(@, [term |-> term[i], change |-> NoChange])]
  /\ UNCHANGED <<term, leads, commit, applied, match, elected, chosen, changes, restarts>>

HasAppliedChanges(i) == ChangesIn(log[i], applied[i], Len(log[i])) = {}
HasCommittedInTerm(i) == TermAt(log[i], commit[i]) = term[i]

ProposeChange(i, change) ==
  /\ leads[i] /\ Len(log[i]) < MaxLog /\ changes < MaxChanges
  /\ HasAppliedChanges(i)
  /\ HasCommittedInTerm(i)
  /\ IsAllowed(Config(i), change)
  /\ log' = [log EXCEPT ![i] = Append(@, [term |-> term[i], change |-> change])]
  /\ changes' = changes + 1
  /\ UNCHANGED <<term, leads, commit, applied, match, elected, chosen, restarts>>

\* Member j replicates the leader's log up to n and acknowledges it.
Replicate(i, j, n) ==
  /\ leads[i] /\ i # j /\ term[j] <= term[i]
  /\ j \in Config(i).voters \cup Config(i).learners
  /\ n \in (match[i][j] + 1)..Len(log[i])
  /\ log' = [log EXCEPT ![j] = IF IsPrefix(SubSeq(log[i], 1, n), @) THEN @ ELSE SubSeq(log[i], 1, n)]
  /\ match' = [match EXCEPT ![i][j] = n]
  /\ term' = [term EXCEPT ![j] = term[i]]
  /\ leads' = [leads EXCEPT ![j] = FALSE]
  /\ UNCHANGED <<commit, applied, elected, chosen, changes, restarts>>

Holders(i, n) == {i} \cup {j \in Server : match[i][j] >= n}

\* A leader that is no longer a voter does not count itself.
AdvanceCommit(i, n) ==
  /\ leads[i] /\ n \in (commit[i] + 1)..Len(log[i])
  /\ log[i][n].term = term[i]
  /\ IsMajority(Holders(i, n), Config(i).voters)
  /\ commit' = [commit EXCEPT ![i] = n]
  /\ chosen' = IF n <= Len(chosen) THEN chosen ELSE chosen \o SubSeq(log[i], Len(chosen) + 1, n)
  /\ UNCHANGED <<term, log, leads, applied, match, elected, changes, restarts>>

\* A follower learns that a change in its log is committed.
LearnCommit(i, j, n) ==
  /\ leads[i] /\ i # j /\ term[j] = term[i]
  /\ n \in ChangesIn(log[i], commit[j], Min(commit[i], match[i][j]))
  /\ commit' = [commit EXCEPT ![j] = n]
  /\ UNCHANGED <<term, log, leads, applied, match, elected, chosen, changes, restarts>>

Apply(i, n) ==
  /\ n \in ChangesIn(log[i], applied[i], commit[i])
  /\ ChangesIn(log[i], applied[i], n - 1) = {}
  /\ applied' = [applied EXCEPT ![i] = n]
  /\ UNCHANGED <<term, log, leads, commit, match, elected, chosen, changes, restarts>>

\* The log proves some commits: a leader that appended a change had applied the
\* previous one.
LastChangeButOne(l) ==
  LET all == ChangesIn(l, 0, Len(l)) IN Newest(all \ {Newest(all)})

\* A restart may lose recent state of the state machine, and the commit index.
Restart(i, n, hint) ==
  /\ restarts < MaxRestarts /\ restarts' = restarts + 1
  /\ n = 0 \/ n \in ChangesIn(log[i], 0, applied[i])
  /\ hint \in {n, commit[i]}
  /\ applied' = [applied EXCEPT ![i] = n]
  /\ commit' = [commit EXCEPT ![i] = Max(hint, LastChangeButOne(log[i]))]
  /\ leads' = [leads EXCEPT ![i] = FALSE]
  /\ UNCHANGED <<term, log, match, elected, chosen, changes>>

Kinds == {"add-voter", "add-learner", "promote", "remove"}

Next ==
  \E i \in Server :
    \/ \E Q \in SUBSET Server, t \in 1..MaxTerm : BecomeLeader(i, Q, t)
    \/ ClientRequest(i)
    \/ \E kind \in Kinds, s \in Server : ProposeChange(i, Change(kind, s))
    \/ \E j \in Server, n \in 1..MaxLog : Replicate(i, j, n)
    \/ \E n \in 1..MaxLog : AdvanceCommit(i, n)
    \/ \E j \in Server, n \in 1..MaxLog : LearnCommit(i, j, n)
    \/ \E n \in 1..MaxLog : Apply(i, n)
    \/ \E n \in 0..MaxLog, hint \in 0..MaxLog : Restart(i, n, hint)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties, as in Raft.tla.                                             *)

ElectionSafety == \A a, b \in elected : a[1] = b[1] => a[2] = b[2]

LogMatching ==
  \A i, j \in Server : \A n \in 1..Min(Len(log[i]), Len(log[j])) :
    log[i][n].term = log[j][n].term => SubSeq(log[i], 1, n) = SubSeq(log[j], 1, n)

LeaderCompleteness ==
  \A i \in Server : leads[i] /\ (\A e \in elected : e[1] <= term[i]) => IsPrefix(chosen, log[i])

StateMachineSafety ==
  \A i \in Server : commit[i] <= Len(log[i]) /\ IsPrefix(SubSeq(log[i], 1, commit[i]), chosen)

\* Only one change at a time: all but the newest change in any log are chosen.
OneChangeAtATime ==
  \A i \in Server :
    LET n == LastChangeButOne(log[i]) IN IsPrefix(SubSeq(log[i], 1, n), chosen)

\* Every configuration has a voter.
HasVoter == \A i \in Server : Config(i).voters # {}

\* Chosen entries stay chosen.
ChosenOnlyGrows == [][IsPrefix(chosen, chosen')]_vars

Symmetry == Permutations(FirstVoters) \cup Permutations(Server \ FirstVoters)
=============================================================================
