----------------------------- MODULE LostDisk ------------------------------
(***************************************************************************)
(* Servers that lose their disks.  Raft is safe only if a server keeps its *)
(* votes and entries, so one that lost them must never take part again.    *)
(*                                                                         *)
(* Each data dir has a random id.  At their first contact, a server durably *)
(* binds the id of the other server to the id of its data dir.  It never   *)
(* exchanges a message with that server on another data dir.  The member   *)
(* that lost its disk returns as a fresh server: one change removes the old *)
(* server and adds the fresh one as a learner, and the next promotes it.   *)
(*                                                                         *)
(* A log that seemed lost may return: its volume was only not mounted.  It *)
(* then hides the log of the fresh server, which is on the same machine.   *)
(* Each log carries the id of its data dir, and a server with the log of   *)
(* another data dir does not run.                                          *)
(*                                                                         *)
(* Assumption: the other members had contact with the former data dir.  A  *)
(* peer that had none cannot tell the new one from it.                     *)
(*                                                                         *)
(* Left out, and why.                                                      *)
(* - Single messages: as in Membership.tla.  An acknowledgement that is on *)
(*   its way when the disk is lost stays in the leader's `match`.  The     *)
(*   proof (raft.proof) has lost disks with all messages.                  *)
(* - Other changes, and restarts: Membership.tla has them.                 *)
(***************************************************************************)
EXTENDS Membership

CONSTANTS MaxLostDisks, LogsReturn

VARIABLES
  dataDir,     \* the id of the data dir on which a server runs
  remembered,  \* on disk, by peer: the id of its data dir at the first contact
  unmounted,   \* term and log on each volume that may return
  foreignLog   \* the servers whose log carries the id of another data dir

dataDirs == <<dataDir, remembered, unmounted, foreignLog>>
Unknown == 0
FirstDataDir == 1
Lost == {i \in Server : dataDir[i] # FirstDataDir}

LostDiskInit ==
  /\ Init
  /\ dataDir = [i \in Server |-> FirstDataDir]
  /\ remembered = [i \in Server |-> [j \in Server |-> Unknown]]
  /\ unmounted = {}
  /\ foreignLog = {}

Runs(i) == i \notin foreignLog

Accepts(i, j) == remembered[i][j] \in {Unknown, dataDir[j]}

\* i exchanges messages with the servers in S.  Either side may drop them.
Exchange(i, S) ==
  /\ \A j \in S \cup {i} : Runs(j)
  /\ \A j \in S : Accepts(i, j) /\ Accepts(j, i)
  /\ remembered' = [a \in Server |-> [b \in Server |->
       IF \E j \in S \ {i} : {a, b} = {i, j} THEN dataDir[b] ELSE remembered[a][b]]]
  /\ UNCHANGED <<dataDir, unmounted, foreignLog>>

\* Members connect to each other, whatever their roles.
Connect(i, j) == i # j /\ {i, j} \subseteq FirstVoters /\ Exchange(i, {j}) /\ UNCHANGED vars

HadContact(i) == \A j \in FirstVoters \ {i} : remembered[j][i] # Unknown

\* The server starts again as at first, with the same id and a new data dir.
LoseDisk(i) ==
  /\ i \in FirstVoters \ Lost /\ Cardinality(Lost) < MaxLostDisks
  /\ HadContact(i)
  /\ dataDir' = [dataDir EXCEPT ![i] = @ + 1]
  /\ remembered' = [remembered EXCEPT ![i] = [j \in Server |-> Unknown]]
  /\ term' = [term EXCEPT ![i] = 0]
  /\ log' = [log EXCEPT ![i] = << >>]
  /\ leads' = [leads EXCEPT ![i] = FALSE]
  /\ commit' = [commit EXCEPT ![i] = 0]
  /\ applied' = [applied EXCEPT ![i] = 0]
  /\ match' = [match EXCEPT ![i] = [j \in Server |-> 0]]
  /\ unmounted' = IF LogsReturn THEN unmounted \cup {[term |-> term[i], log |-> log[i]]} ELSE unmounted
  /\ UNCHANGED <<elected, chosen, changes, restarts, foreignLog>>

\* The machine of a fresh voter boots with the volume that it had before.  The ids in its data dir stay.
ReturnLog(i, volume) ==
  /\ i \notin FirstVoters /\ i \in Config(i).voters
  /\ unmounted' = unmounted \ {volume}
  /\ foreignLog' = foreignLog \cup {i}
  /\ term' = [term EXCEPT ![i] = volume.term]
  /\ log' = [log EXCEPT ![i] = volume.log]
  /\ leads' = [leads EXCEPT ![i] = FALSE]
  /\ commit' = [commit EXCEPT ![i] = 0]
  /\ applied' = [applied EXCEPT ![i] = 0]
  \* A leader that remembers what i had acknowledged notices the loss.  The harm comes from one that does not.
  /\ match' = [a \in Server |-> [b \in Server |-> IF i \in {a, b} THEN 0 ELSE match[a][b]]]
  /\ UNCHANGED <<elected, chosen, changes, restarts, dataDir, remembered>>

Replace(i, old, fresh) ==
  /\ old \in Lost /\ old \in Members(Config(i)) /\ fresh \notin FirstVoters
  /\ ProposeChange(i, [kind |-> "replace", servers |-> {old, fresh}])

LostDiskNext ==
  \E i \in Server :
    \/ LoseDisk(i)
    \/ \E volume \in unmounted : ReturnLog(i, volume)
    \/ \E j \in Server : Connect(i, j)
    \/ \E Q \in SUBSET Server, t \in 1..MaxTerm : BecomeLeader(i, Q, t) /\ Exchange(i, Q)
    \/ \E j \in Server, n \in 1..MaxLog : (Replicate(i, j, n) \/ LearnCommit(i, j, n)) /\ Exchange(i, {j})
    \/ /\ UNCHANGED dataDirs
       /\ \/ \E n \in 1..MaxLog : AdvanceCommit(i, n) \/ Apply(i, n)
          \/ \E old, fresh \in Server : Replace(i, old, fresh)
          \/ \E s \in Server : ProposeChange(i, Change("promote", s))
          \/ LogsReturn /\ changes = MaxChanges /\ ClientRequest(i)

LostDiskSpec == LostDiskInit /\ [][LostDiskNext]_<<vars, dataDirs>>

-----------------------------------------------------------------------------
\* While less than a majority of the disks is lost, the others have every chosen entry.
ChosenSurvives == \E i \in Server \ Lost : IsPrefix(chosen, log[i])

\* A server that lost its disk gets no entry and no vote.
LostStaysOut == \A i \in Lost : log[i] = << >> /\ ~leads[i]
=============================================================================
