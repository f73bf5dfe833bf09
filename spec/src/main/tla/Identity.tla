------------------------------ MODULE Identity ------------------------------
(***************************************************************************)
(* Founding, joining, healing, restore, rescue and --force-new-cluster, on *)
(* machines that stop and lose their disks, with Serving!Decide as the     *)
(* only decision.  A history is what one founding, restore, rescue or      *)
(* force begins.  All steps are functions of one state, so that NoDeadEnd  *)
(* can carry out the steps of the manual.                                  *)
(*                                                                         *)
(* Assumptions.  data-rules.md says what can happen without each.          *)
(* - FirstStart: with the state new, an empty member that reaches no peer  *)
(*   and has no backup founds a cluster.  That counts as no harm.          *)
(* - Witness: a disk is lost only after all peers have met its member,     *)
(*   unless their cluster was restored and another disk has its writes.    *)
(* - SeenWrites: an order gives up the writes that only members have that  *)
(*   do not answer or never met its member, or only an unreadable backup.  *)
(* - FreshFlag: --force-new-cluster is an order, unless it has acted       *)
(*   before and every run since has had it.                                *)
(* - FewMachines: of two clusters that list one member, and that both have *)
(*   a majority, one has only that member.  Three machines imply that.     *)
(* - Names: a member is its name, its URLs and its token.  A cluster that  *)
(*   has never met it, and that its flags do not list, has no claim to it. *)
(*   Nor has a lone store without an order to one that serves with one.    *)
(*   A confirmed order stops only the members that have met its member.    *)
(* - Clocks: the time in the order of a rescue tells which data is older.  *)
(* - Forward: no disk goes back in time.  The lineage judges that.         *)
(*                                                                         *)
(* Left out, and why.                                                      *)
(* - Raft: a majority of a history's voters writes, and all that run have  *)
(*   its log and its members at once.  Raft.tla and LostDisk.tla have it.  *)
(* - Damaged files, and crashes within a step: StartRules and the          *)
(*   simulation have them.                                                 *)
(* - Revisions and watches: the stories have the undone restore.           *)
(***************************************************************************)
EXTENDS Serving, FiniteSets, TLC

CONSTANTS
  Member,
  State,        \* --initial-cluster-state
  ListsAll,     \* whether --initial-cluster has all members, or only the member itself
  HasBackup,    \* whether there is a continuous backup
  Forgotten,    \* whether one member has had --force-new-cluster since an earlier recovery
  MaxWipes, MaxWrites, MaxChanges, MaxRestores, MaxRescues, MaxForces, MaxHistories,
  MaxDelays     \* how many answers may be older than the others of their survey, or still pending

VARIABLES world, used

Symmetry == Permutations(Member)

\* h is the history, or 0.  The note is "", "rival", "doubted", "joined" until the first entry arrives, or "removed"
\* if the history has removed the id of this disk.  flagged says that --force-new-cluster has acted, and that every run
\* since has had it.  A founder of `promised` has recorded this empty disk.
\* `kept` is what a rescue has set aside, with 0 so that it is never empty.  An order has made a disk that isOrdered.
\* hasHadLeader is kept only while the log is empty, because nothing asks for it later.
\* The members in outvotedBy were part of a majority that has served beside the order of this disk.
Empty == [h |-> 0, log |-> {}, met |-> {}, note |-> "", flagged |-> FALSE, promised |-> 0, kept |-> {},
          isOrdered |-> FALSE, hasHadLeader |-> FALSE, outvotedBy |-> {}]
DiskOf(h, log) == [Empty EXCEPT !.h = h, !.log = log, !.isOrdered = log # {}]

\* `log` has the acknowledged writes, and `base` those with which it began.  `from` is the history that was forced.
\* The founders stand for the id of the cluster.  A restore with only --data-dir lacks the URLs of the flags.
History(kind, voters, log) ==
  [kind |-> kind, voters |-> voters, founders |-> voters, added |-> {}, log |-> log, base |-> log,
   from |-> 0, isOrder |-> TRUE, hasUrls |-> TRUE]

NoRescue == [survivor |-> {}, listed |-> {}, after |-> 0]
Silence == [kind |-> "silent"]
Pending == [kind |-> "pending"]

Voters(w, m) == w.history[w.disk[m].h].voters
\* A function on the members.  TLC would evaluate it lazily, and then fails to apply a nested EXCEPT to it.
Each(Value(_)) == TLCEval([m \in Member |-> Value(m)])

Runs(w, m) == w.mode[m] \in {"runs", "follows"}
IsUp(w, m) == w.mode[m] \notin {"off", "starts", "ended"}
IsMember(w, m) == m \in Voters(w, m) /\ w.disk[m].note # "removed"
IsJoined(w, m) == w.disk[m].note = "joined"
Running(w, h) == {m \in Member : Runs(w, m) /\ w.disk[m].h = h /\ w.disk[m].note # "removed"}
IsMajority(some, voters) == 2 * Cardinality(some \cap voters) > Cardinality(voters)
LogOf(w, members) == UNION {w.disk[m].log : m \in members}
\* Members that have joined a restored cluster elect nobody before one of them has its data.
HasQuorum(w, h) ==
  IsMajority(Running(w, h), w.history[h].voters) /\ w.history[h].base \subseteq LogOf(w, Running(w, h))
Serves(w, m) == Runs(w, m) /\ HasQuorum(w, w.disk[m].h) /\ IsMember(w, m) /\ ~IsJoined(w, m)
IsLone(w, m) == w.disk[m].h # 0 /\ Voters(w, m) = {m} /\ w.disk[m].met = {} /\ IsMember(w, m) /\ ~IsJoined(w, m)
\* A client has written since the order that has made this disk.
IsConfirmed(w, m) ==
  LET d == w.disk[m]
  IN d.h # 0 /\ w.history[d.h].kind # "founded" /\ d.isOrdered /\ d.note # "doubted" /\ d.log # w.history[d.h].base
IsDue(w, m) == m \in w.rescue.listed /\ w.disk[m].h \in 1..w.rescue.after /\ ~IsJoined(w, m)
\* With the state existing, a member without entries has the list that etcdctl member add prints.
ListOf(w, m) ==
  LET all == {h \in DOMAIN w.history : m \in w.history[h].voters}
      running == {h \in all : \E n \in Member : w.mode[n] = "runs" /\ w.disk[n].h = h}
      listing == IF running = {} THEN all ELSE running
  IN IF m \in w.rescue.listed THEN w.rescue.listed
     ELSE IF State = "EXISTING" /\ (w.disk[m].h = 0 \/ IsJoined(w, m)) /\ listing # {}
          THEN w.history[CHOOSE h \in listing : \A k \in listing : k <= h].voters
     ELSE IF ListsAll /\ m \notin w.alone THEN Member ELSE {m}
IntentOf(w, m) == IF m \in w.rescue.listed THEN "AUTO" ELSE State

\* Raft.  Members that run meet each other, and a majority brings all of them up to date.
Replicate(w) ==
  [w EXCEPT !.disk = Each(LAMBDA m :
     LET d == w.disk[m]
         with == Running(w, d.h) \cap Voters(w, m)
     IN IF ~Runs(w, m) \/ m \notin with THEN d
        ELSE IF ~HasQuorum(w, d.h) THEN [d EXCEPT !.met = @ \cup (with \ {m})]
        ELSE [d EXCEPT !.log = LogOf(w, with), !.met = (with \cup UNION {w.disk[n].met : n \in with}) \ {m},
                       !.note = IF @ = "joined" THEN "" ELSE @, !.hasHadLeader = LogOf(w, with) = {}])]

-----------------------------------------------------------------------------
\* The survey

\* A member that waits for anything but a founding or a rescue is on hold.  One that has lost data does not know what its
\* files have, and those of a removed one do not count.
AnswerOf(w, n) ==
  LET d == w.disk[n]
  IN IF Runs(w, n)
     THEN [kind |-> "cluster", h |-> d.h, log |-> d.log, met |-> d.met, of |-> w.history[d.h],
           isConfirmed |-> IsConfirmed(w, n)]
     ELSE IF ~IsUp(w, n) THEN Silence
     ELSE IF w.mode[n] = "waits" /\ d.h = 0 THEN [kind |-> "empty", listed |-> ListOf(w, n), intent |-> IntentOf(w, n)]
     ELSE IF w.mode[n] = "waits" /\ IsDue(w, n) THEN [kind |-> "due", h |-> d.h, log |-> d.log]
     ELSE [kind |-> "held", h |-> d.h, log |-> IF w.mode[n] = "removed" THEN {} ELSE d.log,
           isKnown |-> w.mode[n] # "lost" \/ d.h = 0]

\* It matters only until a client has written under the order.
FormerMajority(w, m) == IF IsLone(w, m) /\ ~IsConfirmed(w, m) /\ w.disk[m].note # "rival" THEN w.disk[m].outvotedBy ELSE {}

\* Those of its list and of its data, those that call it, and the other members of the clusters that list it.
Asked(w, m) ==
  LET listing == {n \in Member : Runs(w, n) /\ m \in Voters(w, n)}
      first == ListOf(w, m) \cup w.witnesses[m] \cup FormerMajority(w, m)
               \cup (IF w.disk[m].h = 0 THEN {} ELSE Voters(w, m))
               \cup (IF IsLone(w, m) \/ (ListOf(w, m) = {m} /\ w.mode[m] \notin {"lost", "paused"}) THEN listing ELSE {})
  IN (first \cup UNION {Voters(w, n) : n \in first \cap listing}) \ {m}

\* Clusters that were founded with the same flags have the same ids.
HaveSameIds(w, h, k) ==
  h # 0 /\ k # 0 /\ (h = k \/ (/\ w.history[h].kind = "founded" /\ w.history[k].kind = "founded"
                               /\ w.history[h].founders = w.history[k].founders))

HasFiles(answer) == answer.kind \in {"cluster", "due", "held"}
HasData(answer) == HasFiles(answer) /\ (answer.log # {} \/ (answer.kind = "cluster" /\ answer.of.kind # "founded"))
MayHaveData(answer) == HasData(answer) \/ (answer.kind = "held" /\ ~answer.isKnown)
IsSilent(answer) == answer.kind \in {"silent", "pending", "held"}

StateOf(w, m) ==
  LET d == w.disk[m]
      of == w.history[d.h]
  IN CASE d.h = 0 -> "EMPTY"
       [] IsJoined(w, m) -> "JOINED"
       [] d.h # 0 /\ ~IsJoined(w, m) /\ ~IsLone(w, m) ->
            IF d.log # {} \/ of.kind # "founded" THEN "SHARED" ELSE "SHARED_UNWRITTEN"
       [] OTHER ->
            IF d.note = "rival" THEN "STOPPED"
            ELSE IF of.kind = "founded" THEN (IF d.log = {} THEN "LONE_UNWRITTEN" ELSE "LONE_WRITTEN")
            ELSE IF IsConfirmed(w, m) THEN "ORDER_CONFIRMED" ELSE "ORDER_UNCONFIRMED"

\* Beside data of clients, a store without any counts for nothing.
Answers(w, m) ==
  LET a == Each(LAMBDA n : IF w.delayed # <<>> /\ w.delayed[1] = m /\ w.delayed[2] = n THEN w.delayed[3]
                           ELSE IF n \in Asked(w, m) THEN AnswerOf(w, n) ELSE Silence)
      isBesideData == IF IsLone(w, m) THEN StateOf(w, m) # "LONE_UNWRITTEN"
                      ELSE /\ StateOf(w, m) \in {"EMPTY", "JOINED"} /\ w.mode[m] # "lost"
                           /\ \E n \in Member : HasData(a[n])
      Counts(n) == ~isBesideData \/ \E k \in Member : MayHaveData(a[k]) /\ HaveSameIds(w, a[k].h, a[n].h)
  IN Each(LAMBDA n : IF a[n].kind = "cluster" /\ ~Counts(n) THEN [a[n] EXCEPT !.kind = "void"] ELSE a[n])

Clusters(a) == {n \in Member : a[n].kind = "cluster"}
Listing(a, m) == {n \in Clusters(a) : m \in a[n].of.voters}
Knowing(a, m) == {n \in Listing(a, m) : m \in a[n].met}
Senders(a, h) == {n \in Clusters(a) : a[n].h = h}
Adding(a, m) == {n \in Listing(a, m) \ Knowing(a, m) : m \in a[n].of.added}
IsOfFlags(w, m, of) == of.founders = ListOf(w, m)

Awaiting(w, m, a) ==
  IF IsJoined(w, m) THEN Listing(a, m) ELSE (Listing(a, m) \ Knowing(a, m)) \cup Senders(a, w.disk[m].promised)

Witnesses(w, m, a) ==
  {n \in Knowing(a, m) : /\ w.disk[m].promised # a[n].h
                         /\ \A k \in Clusters(a) \ Knowing(a, m) : a[k].h = a[n].h \/ a[k].of.kind = "founded"}

\* Has no data dir of m, and could found a cluster with it.
Agrees(w, m, answer) ==
  IF answer.kind \in {"cluster", "void"} THEN m \notin answer.met
  ELSE answer = [kind |-> "empty", listed |-> ListOf(w, m), intent |-> "AUTO"]

EmptySees(w, m, a, observation) ==
  CASE observation = "KNOWN_WITH_OTHER_FILES" -> ~IsJoined(w, m) /\ Witnesses(w, m, a) # {}
    [] observation = "ADDED" -> Adding(a, m) # {}
    [] observation = "RECORDED" -> Senders(a, w.disk[m].promised) # {}
    [] observation = "AWAITED" -> Awaiting(w, m, a) # {}
    [] observation = "TWO_CLUSTERS" -> \E n, k \in Clusters(a) : ~HaveSameIds(w, a[n].h, a[k].h)
    [] observation = "MEMBER_LIST_DIFFERS" ->
         Clusters(a) # {} /\ \A n \in Awaiting(w, m, a) : a[n].of.voters # ListOf(w, m)
    [] observation = "OTHER_CLUSTER" ->
         \E n \in Member : a[n].kind \in {"cluster", "void"} /\ (m \notin a[n].of.voters \/ ~IsOfFlags(w, m, a[n].of))
    [] observation = "RESTORED_PEER_SILENT" ->
         \E n \in Listing(a, m) \ Adding(a, m) :
           ~IsJoined(w, m) /\ a[n].of.kind # "founded" /\ \E k \in a[n].of.voters \ {m} : IsSilent(a[k])
    [] observation = "DATA_WAITS" -> \E n \in Member : a[n].kind # "cluster" /\ MayHaveData(a[n])
    [] observation = "FOUNDER_MISSING" -> \E n \in ListOf(w, m) \ {m} : ~Agrees(w, m, a[n])
    [] observation = "FOUNDERS_CHANGED" -> a # Answers([w EXCEPT !.delayed = <<>>], m)
    [] observation = "OTHER_FOUNDER_FIRST" ->
         m \in w.rescue.listed \ w.rescue.survivor \/ \E n \in Member : a[n].kind \in {"cluster", "void"}
    [] observation = "BACKUP_HAS_CLUSTER" -> IF m \in w.rescue.survivor THEN w.disk[m].kept = {} ELSE HasBackup
    [] OTHER -> FALSE

\* The assumption Names.
Outranks(of, other) == of.kind # "founded" /\ other.kind = "founded"

HasUrls(w, m) == w.history[w.disk[m].h].hasUrls

Replacing(w, m, a) == {n \in Clusters(a) \cap w.disk[m].met : a[n].isConfirmed /\ n \notin Listing(a, m) /\ a[n].h # w.disk[m].h}

\* A member that waits beside another store remembers its members as witnesses, and they count when they fall silent.
\* Those in its files count after a restart too.
Outvoting(w, m, a) ==
  {n \in Listing(a, m) :
     /\ IsMajority({k \in Clusters(a) : HaveSameIds(w, a[k].h, a[n].h)}
                     \cup {k \in w.witnesses[m] \cup FormerMajority(w, m) : IsSilent(a[k])},
                   a[n].of.voters)
     /\ n \in ListOf(w, m) \cup Knowing(a, m)}

\* Without the machines that were only added.
Peers(w, m) == Voters(w, m) \ (w.history[w.disk[m].h].added \ w.disk[m].met)

StoreSees(w, m, a, observation) ==
  LET h == w.disk[m].h
      listed == ListOf(w, m) \ {m}
      lone == {n \in Clusters(a) \cap listed :
                 a[n].of.voters = {n} /\ a[n].log # {} /\ ~(Runs(w, m) /\ Outranks(w.history[h], a[n].of))}
  IN CASE observation = "FLAGS_LIST_OTHERS" -> listed # {} /\ IntentOf(w, m) # "EXISTING"
       [] observation = "EXPECTED" -> Listing(a, m) # {}
       [] observation = "DATA_ELSEWHERE" ->
            \E n \in IF IsLone(w, m) THEN listed ELSE Peers(w, m) :
              HasData(a[n]) /\ (IsLone(w, m) \/ a[n].kind = "due" \/ ~HaveSameIds(w, a[n].h, h))
       [] observation = "TWIN_POSSIBLE" ->
            /\ ~HasUrls(w, m) /\ ~Runs(w, m) /\ m \notin w.forced
            /\ \E n \in listed : IsSilent(a[n]) \/ MayHaveData(a[n])
       [] observation = "OWN_CLUSTER_CALLS" -> \E n \in Knowing(a, m) : a[n].of.founders = w.history[h].founders
       [] observation = "OUTVOTED" -> Outvoting(w, m, a) # {}
       [] observation = "OTHER_LONE_STORE" -> lone # {}
       [] observation = "RIVAL_ORDER" -> \E n \in lone \cup (Outvoting(w, m, a) \ Knowing(a, m)) : a[n].isConfirmed
       [] observation = "FORMER_MEMBER_CALLS" -> \E n \in Listing(a, m) : HasData(a[n])
       [] observation = "REPLACED" -> Replacing(w, m, a) # {} \/ \E n \in w.witnesses[m] : IsSilent(a[n])
       [] OTHER -> FALSE

\* The data of another cluster, or of another restore, never replaces the files of a member.
IsSource(w, m, answer) ==
  LET h == w.disk[m].h
  IN h \in {0, answer.h} \/ (w.history[h].kind = "founded" /\ w.history[h].founders = answer.of.founders)

LossSees(w, m, a, observation) ==
  CASE observation = "WITNESSES_SILENT" -> \A n \in w.witnesses[m] : a[n].kind \notin {"cluster", "pending"}
    [] observation = "WITNESS_RETRACTED" ->
         \E n \in w.witnesses[m] :
           \/ a[n].kind \in {"empty", "due"}
           \/ n \in Clusters(a) \ Knowing(a, m) /\ (n \in Listing(a, m) => IsSource(w, m, a[n]))
           \/ w.disk[m].h = 0 /\ \E k \in Listing(a, m) \ Knowing(a, m) :
                                   a[k].of.kind # "founded" /\ k \notin Senders(a, w.disk[n].h)
    [] OTHER -> FALSE

IsAhead(w, answer, h, log) ==
  /\ answer.kind \in {"cluster", "due"} /\ ~(answer.log \subseteq log)
  /\ answer.h = h \/ (log = {} /\ HaveSameIds(w, answer.h, h))
IsBackupAhead(w, m) ==
  HasBackup /\ w.isBackupUp /\ ~IsLone(w, m) /\ w.backup.h = w.disk[m].h /\ ~(w.backup.log \subseteq w.disk[m].log)

ForcedSees(w, m, a, observation) ==
  LET peers == Senders(a, w.disk[m].h) \cap Knowing(a, m)
  IN CASE observation = "COMPLETES_MAJORITY" -> peers # {} /\ IsMajority(Senders(a, w.disk[m].h) \cup {m}, Voters(w, m))
       [] observation = "PEER_IS_NEWER" -> \E n \in peers : IsAhead(w, a[n], w.disk[m].h, w.disk[m].log)
       [] observation = "BACKUP_IS_NEWER" -> IsBackupAhead(w, m)
       [] OTHER -> FALSE

\* Its cluster runs, and does not list it.  An order then only makes a second store from its files.
IsCopy(w, m, a) == Senders(a, w.disk[m].h) \ Listing(a, m) # {}

RescuedSees(w, m, a, observation) ==
  LET all == [a EXCEPT ![m] = [kind |-> "due", h |-> w.disk[m].h, log |-> w.disk[m].log]]
      survivor == all[CHOOSE n \in w.rescue.survivor : TRUE]
      senders == {n \in Clusters(a) : HaveSameIds(w, a[n].h, w.disk[m].h)}
      hasMajority == /\ IsMajority(senders, Voters(w, m))
                     /\ (Senders(a, w.disk[m].h) # {} /\ ~IsCopy(w, m, a)) \/ senders \cap w.rescue.listed # {}
      isAnyMissing == \E n \in w.rescue.listed :
                        all[n].kind # "due" /\ all[n] # [kind |-> "empty", listed |-> w.rescue.listed, intent |-> "AUTO"]
  IN CASE observation = "CAN_FOLLOW" -> hasMajority
       [] observation = "OTHERS_RUN" -> hasMajority \/ Clusters(a) \cap w.rescue.listed # {}
       [] observation = "SURVIVOR_OUTDATED" ->
            /\ survivor.kind = "due"
            /\ \E n \in Member : IsAhead(w, all[n], survivor.h, survivor.log) /\
                                  IF n \in w.rescue.listed THEN ~isAnyMissing ELSE ~IsCopy(w, m, a)
       [] observation = "SURVIVOR_EMPTY" -> survivor.kind = "empty"
       [] observation = "PARTICIPANT_MISSING" -> isAnyMissing
       [] observation = "OTHER_SETS_ASIDE_FIRST" ->
            m \in w.rescue.survivor /\ \E n \in w.rescue.listed : a[n].kind = "due"
       [] observation = "BACKUP_IS_NEWER" -> IsBackupAhead(w, m) /\ ~IsCopy(w, m, a)
       [] OTHER -> FALSE

\* A test replaces this, to give each decision with its input to the code.
Noted(w, m, a, state, intent, rule) == TRUE

\* While an answer is pending, a member neither waits nor exits, but asks on.
ActionOf(w, m, a, state, intent, Sees(_, _, _, _)) ==
  LET isPending == \E n \in Member : a[n] = Pending
      rule == Decide(state, intent,
                     LAMBDA observation : IF observation = "ANSWER_PENDING" THEN isPending ELSE Sees(w, m, a, observation))
  IN IF Noted(w, m, a, state, intent, rule) /\ isPending /\ rule[2] \in {"WAIT", "EXIT"} THEN "ASK" ELSE rule[2]

-----------------------------------------------------------------------------
\* What a member does.  `broken` records the properties that one of its steps has broken.

SetMode(w, members, mode) ==
  [w EXCEPT !.mode = Each(LAMBDA m : IF m \in members THEN mode ELSE w.mode[m]),
            !.witnesses = Each(LAMBDA m : IF m \in members THEN {} ELSE w.witnesses[m])]
Mode(w, m, mode) == SetMode(w, {m}, mode)
Lose(w, m, mode, witnesses) == [w EXCEPT !.mode[m] = mode, !.witnesses[m] = witnesses]
\* With auto, a member that learns of its removal waits until it is added again.
Remove(w, members) == SetMode(SetMode(w, members, "ended"), {m \in members : IntentOf(w, m) = "AUTO"}, "removed")
Break(w, property, isBroken) == IF isBroken THEN [w EXCEPT !.broken = @ \cup {property}] ELSE w
Harm(w, isHarm) == Break(w, "NoWriteGivenUp", isHarm)
\* Its files have data of clients, and it runs or waits.
IsUpWithData(w, m) == IsUp(w, m) /\ w.mode[m] # "removed" /\ w.disk[m].log # {}
Run(w, m) == [Mode(w, m, "runs") EXCEPT !.disk[m].flagged = @ /\ m \in w.forced]
Begin(w, m, history) ==
  [w EXCEPT !.history = Append(@, history), !.disk[m] = DiskOf(Len(w.history) + 1, history.log)]
Drop(w, m) == Harm([w EXCEPT !.disk[m] = Empty, !.mode[m] = "waits"], w.disk[m].log # {})
Newest(a, members) == CHOOSE h \in {a[n].h : n \in members} : \A n \in members : a[n].h <= h
Join(w, m, h, note) ==
  Harm(Run([w EXCEPT !.disk[m] = [DiskOf(h, {}) EXCEPT !.note = note]], m), ~(w.disk[m].log \subseteq w.history[h].log))

Found(w, m) ==
  LET listed == ListOf(w, m)
      isAuto == IntentOf(w, m) = "AUTO"
      isRescue == m \in w.rescue.survivor
      begun == Begin(w, m, History(IF isRescue THEN "rescued" ELSE "founded", listed, w.disk[m].kept))
      recorded == [begun EXCEPT !.disk = Each(LAMBDA n :
                     IF ~isAuto \/ n \notin listed THEN begun.disk[n]
                     ELSE IF n = m THEN [begun.disk[n] EXCEPT !.met = listed \ {m}]
                     ELSE [begun.disk[n] EXCEPT !.promised = Len(begun.history)])]
  IN Break(Harm(Run(recorded, m), ~isRescue /\ (HasBackup \/ (isAuto /\ LogOf(w, listed) # {}))),
           "WaitingIsNotOff", w.delayed = <<>> /\ \E n \in listed : IsUpWithData(w, n))

\* A founder writes the first entries from its flags.  Any other member has to receive them, and keeps its ids.
ActEmpty(w, m, a) ==
  LET action == ActionOf(w, m, a, StateOf(w, m), IntentOf(w, m), EmptySees)
      h == Newest(a, IF Adding(a, m) # {} THEN Adding(a, m) ELSE Awaiting(w, m, a))
      isFounder == /\ Adding(a, m) = {} /\ w.history[h].kind = "founded"
                   /\ IntentOf(w, m) = "NEW" \/ w.disk[m].promised = h
  IN CASE action = "FOUND" -> Found(w, m)
       [] action = "JOIN" -> IF IsJoined(w, m) THEN Run(w, m) ELSE Join(w, m, h, IF isFounder THEN "" ELSE "joined")
       [] action = "HEAL" -> Lose(w, m, "lost", Witnesses(w, m, a))
       [] action = "EXIT" -> Mode(w, m, "ended")
       [] OTHER -> Mode(w, m, "waits")

\* The leader gives out a generation only with a majority of the others.
ActLost(w, m, a) ==
  LET action == ActionOf(w, m, a, IF w.mode[m] = "paused" THEN "PAUSED" ELSE "LOST", IntentOf(w, m), LossSees)
      healers == {n \in Listing(a, m) : /\ Senders(a, a[n].h) \cap Knowing(a, m) # {} /\ IsSource(w, m, a[n])
                                        /\ HasQuorum(w, a[n].h) /\ m \in w.history[a[n].h].voters}
  IN IF action = "REOPEN" THEN Mode(w, m, "starts") ELSE IF healers = {} THEN w ELSE Join(w, m, Newest(a, healers), "")

ActRemoved(w, m, a) ==
  LET adding == Adding(a, m) \cap Senders(a, w.disk[m].h)
      action == ActionOf(w, m, a, "REMOVED", "AUTO", LAMBDA any, member, answers, observation : adding # {})
  IN IF action = "JOIN" THEN Join(w, m, Newest(a, adding), "joined") ELSE w

ActLone(w, m, a) ==
  LET state == StateOf(w, m)
      action == ActionOf(w, m, a, state, IntentOf(w, m), StoreSees)
      isAloneWithData == \A n \in Member \ {m} : w.disk[n].h = 0 \/ w.history[w.disk[n].h].log = {}
      hasTwin == /\ ~HasUrls(w, m) /\ state = "ORDER_UNCONFIRMED" /\ m \notin w.forced /\ w.delayed = <<>>
                 /\ \E n \in ListOf(w, m) \ {m} : w.disk[n].h # 0 /\ ~HasUrls(w, n)
      \* It has seen its former majority go.
      afterWait == IF w.witnesses[m] # {} THEN [w EXCEPT !.disk[m].outvotedBy = {}] ELSE w
  IN CASE action \in {"SERVE", "WARN"} -> IF Runs(w, m) THEN w ELSE Break(Run(afterWait, m), "OneStore", hasTwin)
       [] action = "SET_ASIDE" -> Drop(w, m)
       [] action = "STOP" ->
            Break(Break([Mode(w, m, "waits") EXCEPT !.disk[m].note = "rival"],
                        "EmptyStoreGivesWay", isAloneWithData /\ w.delayed = <<>>),
                  "ConfirmedOrderServes", IsConfirmed(w, m) /\ \A n \in Clusters(a) : ~a[n].isConfirmed)
       [] action = "WAIT" ->
            LET outvoting == IF state = "ORDER_UNCONFIRMED" THEN Outvoting(w, m, a) ELSE {}
            IN Lose([w EXCEPT !.disk[m].outvotedBy = @ \cup outvoting], m, "waits",
                    {n \in w.witnesses[m] : IsSilent(a[n])} \cup Outvoting(w, m, a))
       [] OTHER -> w

Force(w, m, a) ==
  LET d == w.disk[m]
      of == w.history[d.h]
      isAlone == of.voters = {m}
      isDoubted == d.flagged /\ (d.note = "doubted" \/ ~isAlone)
      isSameOrder == d.isOrdered /\ d.note # "rival" /\ (d.note = "doubted") = isDoubted
      forced == IF isAlone THEN [w EXCEPT !.history[d.h] = [of EXCEPT !.kind = IF @ = "founded" THEN "forced" ELSE @,
                                                                      !.base = IF isSameOrder THEN @ ELSE d.log,
                                                                      !.isOrder = @ \/ ~d.flagged]]
                ELSE Begin(w, m, [History("forced", {m}, d.log)
                                    EXCEPT !.from = d.h, !.founders = of.founders, !.isOrder = ~d.flagged])
  IN Harm([forced EXCEPT !.disk[m].note = IF isDoubted THEN "doubted" ELSE "", !.disk[m].flagged = TRUE,
                         !.disk[m].met = {}, !.disk[m].isOrdered = TRUE, !.mode[m] = "waits",
                         !.disk[m].outvotedBy = IF isSameOrder THEN @ ELSE {}],
          IsBackupAhead(w, m) \/ ~(UNION {a[n].log : n \in Senders(a, d.h) \cap Knowing(a, m)} \subseteq d.log))

ActForced(w, m, a) ==
  LET action == ActionOf(w, m, a, "SHARED", "FORCE", ForcedSees)
  IN CASE action = "SERVE" -> Run(w, m)
       [] action = "EXIT" -> Mode(w, m, "ended")
       [] action = "FORCE" -> Force(w, m, a)
       [] OTHER -> w

ActRescued(w, m, a) ==
  LET d == w.disk[m]
      isSurvivor == m \in w.rescue.survivor
      action == ActionOf(w, m, a, IF w.mode[m] = "follows" THEN "FOLLOWING" ELSE "SHARED",
                         IF isSurvivor THEN "SURVIVE" ELSE "RESCUE", RescuedSees)
      isLeftBehind(n) == w.disk[n].h = d.h /\ w.mode[n] = "waits" /\ ~(d.log \subseteq w.disk[n].log)
  IN CASE action = "SERVE" -> Mode(w, m, "follows")
       [] action = "ASK" -> w
       [] action = "SET_ASIDE" ->
            Harm([w EXCEPT !.disk[m] = [Empty EXCEPT !.kept = d.log \cup {0}], !.mode[m] = "waits"],
                 IF isSurvivor THEN IsBackupAhead(w, m) /\ ~IsCopy(w, m, a)
                 ELSE \E n \in w.rescue.survivor : isLeftBehind(n))
       [] OTHER -> Mode(w, m, "waits")

\* Members of two histories that list each other shake hands.
Meet(w, m) ==
  LET d == w.disk[m]
      peers == {n \in Voters(w, m) : Runs(w, n) /\ w.disk[n].h # d.h /\ m \in Voters(w, n)}
      contact(n) == IF n \in d.met THEN "PEER_LOST"
                    ELSE IF w.history[d.h].kind # "founded" THEN "PRE_RESTORE"
                    ELSE IF m \in w.disk[n].met THEN "STRANGER"
                    ELSE IF w.history[w.disk[n].h].kind # "founded" THEN "PEER_RESTORED" ELSE "MATCHING"
      state == IF d.log # {} THEN "SHARED" ELSE IF d.met = {} THEN "UNMET" ELSE "SHARED_UNWRITTEN"
      Causing(action) == {n \in peers : Admit(state, contact(n)) = action}
  IN IF ~IsMember(w, m) THEN Remove(w, {m})
     ELSE IF Causing("HEAL") # {} THEN Lose(w, m, "lost", Causing("HEAL"))
     ELSE IF Causing("PAUSE") # {} THEN Lose(w, m, "paused", Causing("PAUSE"))
     \* Founders with the same flags write the same first entries, so an UNMET one may as well join the other.
     ELSE IF Causing("SET_ASIDE") # {} \/ (state = "UNMET" /\ Causing("SERVE") # {}) THEN Drop(w, m) ELSE w

\* A member with peers asks those that refuse it.  A forced one instead tells those that it has removed.
ActShared(w, m, a) ==
  LET action == ActionOf(w, m, a, StateOf(w, m), IntentOf(w, m), StoreSees)
      replacing == Replacing(w, m, a)
      isLoss == \E n \in replacing : ~a[n].of.isOrder /\ ~(w.disk[m].log \subseteq a[n].log)
  IN CASE action = "SET_ASIDE" -> Drop(w, m)
       [] action = "WAIT" /\ replacing = {} -> w
       [] action = "WAIT" /\ replacing # {} ->
            Harm(IF \E n \in replacing : a[n].of.from = w.disk[m].h THEN Remove(w, {m})
                 ELSE Lose(w, m, "waits", replacing), isLoss)
       [] OTHER -> IF Runs(w, m) THEN Meet(w, m) ELSE Run(w, m)

\* A start, or the end of another survey.  New flags count only from the next start on.
\* A member that joins may stop again before it has received anything.
Act(w, m) ==
  LET a == Answers(w, m)
      next == IF w.mode[m] \in {"lost", "paused"} THEN ActLost(w, m, a)
              ELSE IF w.mode[m] = "removed" THEN ActRemoved(w, m, a)
              ELSE IF w.disk[m].h = 0 \/ (IsJoined(w, m) /\ ~Runs(w, m)) THEN ActEmpty(w, m, a)
              ELSE IF IsDue(w, m) /\ w.mode[m] # "runs" THEN ActRescued(w, m, a)
              ELSE IF m \in w.forced /\ w.mode[m] \in {"off", "starts"} /\ IsMember(w, m) THEN ActForced(w, m, a)
              ELSE IF IsLone(w, m) THEN ActLone(w, m, a)
              ELSE IF w.mode[m] \in {"off", "starts"} THEN Run(w, m)
              ELSE IF IsJoined(w, m) THEN Meet(w, m) ELSE ActShared(w, m, a)
      fresh == [next EXCEPT !.delayed = IF @ # <<>> /\ @[1] = m THEN <<>> ELSE @]
  IN IF IsJoined(next, m) /\ ~Runs(w, m) THEN fresh ELSE Replicate(fresh)

-----------------------------------------------------------------------------
\* What operators and clients do

Restore(w, members, voters, log) ==
  [w EXCEPT !.history = Append(@, History("restored", voters, log)),
            !.disk = Each(LAMBDA m : IF m \in members THEN DiskOf(Len(w.history) + 1, log) ELSE w.disk[m])]

\* The flags of the members in `alone` list nobody else, as those of kubeadm's first node.
RestoreWithoutUrls(w, m, alone) ==
  [Restore(w, {m}, {m}, {1}) EXCEPT !.history[Len(w.history) + 1].hasUrls = FALSE, !.alone = @ \cup alone]

Rescue(w, survivor, listed) ==
  [w EXCEPT !.rescue = [survivor |-> {survivor}, listed |-> listed, after |-> Len(w.history)], !.forced = @ \ listed]

\* A member that is listed already is removed first, so it gets a new id.  Missing URLs are corrected first.
Add(w, h, m) ==
  [w EXCEPT !.history[h].voters = @ \cup {m}, !.history[h].added = @ \cup {m}, !.history[h].hasUrls = TRUE,
            !.disk = Each(LAMBDA n : IF w.disk[n].h = h THEN [w.disk[n] EXCEPT !.met = @ \ {m}] ELSE w.disk[n])]

RemoveId(w, h, m) ==
  [w EXCEPT !.history[h].voters = @ \ {m}, !.disk[m].note = IF w.disk[m].h = h /\ @ # "joined" THEN "removed" ELSE @]

Write(w, h, write) ==
  [w EXCEPT !.history[h].log = @ \cup {write},
            !.disk = Each(LAMBDA m : [w.disk[m] EXCEPT !.log = IF m \in Running(w, h) THEN @ \cup {write} ELSE @,
                                                  !.hasHadLeader = @ /\ m \notin Running(w, h)]),
            !.backup = IF HasBackup /\ w.isBackupUp /\ @.h = h THEN [@ EXCEPT !.log = w.history[h].log \cup {write}] ELSE @]

\* The assumption Witness.
MayLoseDisk(w, m) ==
  LET h == w.disk[m].h
      of == w.history[h]
      rest == {n \in Member \ {m} : w.disk[n].h = h}
      gone == IF of.kind = "restored" THEN {m} \cup (of.voters \ rest) ELSE {m}
  IN h # 0 /\ \/ of.kind = "restored" /\ m \notin of.added /\ of.log \subseteq LogOf(w, rest)
              \/ \A n \in rest : gone \subseteq w.disk[n].met

Init ==
  /\ \E forced \in IF Forgotten THEN {{m} : m \in Member} ELSE {{}},
        founders \in IF ListsAll THEN {Member} ELSE {{m} : m \in Member} :
       world = [mode |-> [m \in Member |-> "runs"],
                disk |-> [m \in Member |-> [DiskOf(1, {1}) EXCEPT !.met = Member \ {m}, !.flagged = m \in forced,
                                                             !.isOrdered = FALSE]],
                history |-> <<[History("founded", Member, {1}) EXCEPT !.founders = founders]>>,
                forced |-> forced, rescue |-> NoRescue, backup |-> [h |-> 1, log |-> {1}], isBackupUp |-> TRUE,
                witnesses |-> [m \in Member |-> {}], alone |-> {}, delayed |-> <<>>, broken |-> {}]
  /\ used = [wipes |-> 0, writes |-> 0, changes |-> 0, restores |-> 0, rescues |-> 0, forces |-> 0, delays |-> 0]

Step(next) == world' = next /\ Len(world'.history) <= MaxHistories
Free(next) == Step(next) /\ UNCHANGED used
Counted(kind, max, next) == used[kind] < max /\ used' = [used EXCEPT ![kind] = @ + 1] /\ Step(next)
IsOff(members) == \A m \in members : world.mode[m] = "off"

Next ==
  \/ \E m \in Member :
       \/ world.mode[m] # "ended" /\ Free(Act(world, m))
       \/ ~IsOff({m}) /\ Free(Mode(world, m, "off"))
       \/ /\ IsOff({m})
          /\ \/ MayLoseDisk(world, m) /\ Counted("wipes", MaxWipes, [world EXCEPT !.disk[m] = Empty])
             \/ Counted("forces", MaxForces, [world EXCEPT !.forced = @ \cup {m}])
             \/ m \in world.forced /\ Free([world EXCEPT !.forced = @ \ {m}])
             \/ \E alone \in {{}, {m}} : Counted("restores", MaxRestores, RestoreWithoutUrls(world, m, alone))
             \/ \E voters \in {{m}, Member} : Counted("restores", MaxRestores, Restore(world, {m}, voters, {1}))
       \/ \E listed \in {{m}, Member} : Counted("rescues", MaxRescues, Rescue(world, m, listed))
       \/ /\ world.delayed = <<>>
          /\ world.disk[m].log = {} \/ m \in world.forced \/ IsDue(world, m) \/ IsLone(world, m)
          /\ \E n \in Asked(world, m) : \E answer \in {AnswerOf(world, n), Pending} :
               Counted("delays", MaxDelays, [world EXCEPT !.delayed = <<m, n, answer>>])
  \/ IsOff(Member) /\ Counted("restores", MaxRestores, Restore(world, Member, Member, {1}))
  \/ \E h \in DOMAIN world.history :
       /\ HasQuorum(world, h) /\ \A m \in Running(world, h) : ~IsJoined(world, m)
       /\ \/ Counted("writes", MaxWrites, Write(world, h, used.writes + 2))
          \/ \E m \in Member :
               \/ /\ world.disk[m] = Empty \/ (world.mode[m] = "removed" /\ m \notin world.history[h].voters)
                  /\ Counted("changes", MaxChanges, Add(world, h, m))
               \/ /\ IsOff({m}) /\ m \in world.history[h].voters
                  /\ Counted("changes", MaxChanges, RemoveId(world, h, m))
  \/ HasBackup /\ Free([world EXCEPT !.isBackupUp = ~@])

Spec == Init /\ [][Next]_<<world, used>>

-----------------------------------------------------------------------------
\* The properties

\* No acknowledged write is given up, unless an operator's order names that cluster.
NoWriteGivenUp ==
  /\ "NoWriteGivenUp" \notin world.broken
  /\ \A m \in Member : Serves(world, m) => world.history[world.disk[m].h].log \subseteq world.disk[m].log

Restless(w) == {m \in Member : w.mode[m] \notin {"off", "ended"} /\ Act(w, m) # w}

\* All members were started, and a further survey changes nothing.
IsSettled == world.delayed = <<>> /\ (\A m \in Member : world.mode[m] # "off") /\ Restless(world) = {}

\* Once the members can talk, no member serves beside another store that has it as a member too.
\* Of members that were each restored without URLs, none that lists another one begins to serve.
OneStore ==
  /\ "OneStore" \notin world.broken
  /\ IsSettled => \A m, n \in Member :
       Serves(world, m) /\ Serves(world, n) /\ world.disk[m].h # world.disk[n].h =>
         /\ m \in Voters(world, n) => m \notin world.disk[n].met /\ (n \in ListOf(world, m) => IsConfirmed(world, m))
         /\ IsLone(world, m) /\ IsLone(world, n) /\ m \in ListOf(world, n) /\ world.disk[m].log # {} =>
              \/ IsConfirmed(world, n) /\ ~IsConfirmed(world, m)
              \/ Outranks(world.history[world.disk[n].h], world.history[world.disk[m].h])

\* A store that began empty, and has never had a leader, shows nothing.  A leader needs a majority that has met.
NothingShownBeforeLeader ==
  \A m \in Member :
    LET d == world.disk[m]
    IN Runs(world, m) /\ d.log = {} /\ MayShow(d.log # {}, d.hasHadLeader) =>
         IsMajority(d.met \cup {m}, Voters(world, m)) \/ world.history[d.h].added # {}

\* A store in which no client has written stops no member with data, and does not serve beside one that it lists.
\* That leaves out a store that the operator has forced.
EmptyStoreGivesWay ==
  /\ "EmptyStoreGivesWay" \notin world.broken
  /\ IsSettled => \A m \in Member :
       /\ Serves(world, m) /\ world.history[world.disk[m].h].log = {} /\ ~world.disk[m].isOrdered =>
            \A n \in Peers(world, m) \cup (IF IsLone(world, m) THEN ListOf(world, m) ELSE {}) : ~IsUpWithData(world, n)
       /\ /\ IsLone(world, m) /\ IsUpWithData(world, m) /\ world.disk[m].note # "rival" /\ ~IsDue(world, m)
          /\ \A n \in Member \ {m} :
               /\ world.mode[n] \in {"runs", "waits"} /\ world.disk[n].log = {} /\ ~IsJoined(world, n)
               /\ world.disk[n].h = 0 \/ world.history[world.disk[n].h].kind = "founded"
          => Serves(world, m)

\* No member begins a cluster while a member of its list has data and runs, whatever that one waits for.
WaitingIsNotOff == "WaitingIsNotOff" \notin world.broken

\* Once a client has written under an order, that store serves through restarts, and its former members do not.  Only a
\* second order that is in use stops it.
ConfirmedOrderServes ==
  /\ "ConfirmedOrderServes" \notin world.broken
  /\ IsSettled => \A m \in Member :
       IsLone(world, m) /\ IsConfirmed(world, m) /\ ~IsDue(world, m) /\ world.disk[m].note # "rival" =>
         Serves(world, m) /\ \A n \in Member \ {m} : m \in world.disk[n].met => ~Serves(world, n)

RECURSIVE Settle(_, _)
Settle(w, stepCount) ==
  LET restless == Restless(w)
  IN IF restless = {} \/ stepCount = 0 THEN w ELSE Settle(Act(w, CHOOSE m \in restless : TRUE), stepCount - 1)

Only(w, members) == SetMode(SetMode(w, Member, "off"), members, "starts")
Unflagged(w) == [w EXCEPT !.forced = {}, !.rescue = NoRescue, !.isBackupUp = TRUE]

\* The step that the manual names for a member with data.  It gives up only data that another copy contains.
KeepData(w, m) ==
  LET d == w.disk[m]
      peers == {n \in Member : w.disk[n].h = d.h}
      newest == CHOOSE n \in peers : w.disk[n].log = LogOf(w, peers) /\ ~IsJoined(w, n)
      withoutJoined == [w EXCEPT !.disk = Each(LAMBDA n : IF n \in peers /\ IsJoined(w, n) THEN Empty ELSE w.disk[n])]
  IN IF StateOf(w, m) = "STOPPED" /\ ~IsDue(w, m) THEN [Only(w, {m}) EXCEPT !.forced = {m}]
     ELSE IF IsLone(w, m) /\ ~IsDue(w, m)
          THEN [SetMode([w EXCEPT !.rescue = NoRescue], Member \ {m}, "off") EXCEPT !.alone = IF w.history[d.h].hasUrls THEN @ ELSE @ \cup {m}]
     ELSE IF \E n \in peers : Serves(w, n)
          THEN IF IsMember(w, m) THEN Mode(Unflagged(w), m, "starts")
               ELSE Mode(Add([Unflagged(w) EXCEPT !.disk[m] = Empty], d.h, m), m, "starts")
     ELSE IF IsBackupAhead(Unflagged(w), newest) THEN Only(Restore(Unflagged(w), peers, peers, w.backup.log), peers)
     ELSE Only(Rescue(Unflagged(withoutJoined), newest, peers), peers)

\* An empty member is added to a store that serves, and other stores are stopped.  If none serves, the data comes first.
\* One that has joined, and has exited because its cluster was off, is only started again.
WayOut(w, m) ==
  LET withData == {n \in Member : w.disk[n].h # 0 /\ ~IsJoined(w, n)}
      own == {n \in withData : w.disk[n].h = w.disk[m].h}
      wanted == IF own = {} THEN withData ELSE own
      serving == {n \in wanted : Serves(w, n)}
      kept == UNION {w.disk[n].kept : n \in Member}
      early == {n \in Member : IsJoined(w, n) /\ w.mode[n] = "ended" /\ IsMember(w, n) /\ Running(w, w.disk[n].h) # {}}
  IN IF early # {} THEN SetMode(w, early, "starts")
     ELSE IF m \in withData THEN KeepData(w, m)
     ELSE IF serving # {}
          THEN LET h == w.disk[CHOOSE n \in serving : TRUE].h
                   others == SetMode(Unflagged(w), {n \in withData : w.disk[n].h # h}, "off")
               IN Mode(Add([others EXCEPT !.disk[m] = IF IsJoined(w, m) THEN Empty ELSE @], h, m), m, "starts")
     ELSE IF wanted # {} THEN KeepData(w, CHOOSE n \in wanted : TRUE)
     ELSE Only(Restore(Unflagged(w), Member, Member, kept \cup w.backup.log), Member)

RECURSIVE Escapes(_, _, _, _)
Escapes(w, m, writes, stepCount) ==
  IF Serves(w, m) THEN writes \subseteq w.disk[m].log /\ "NoWriteGivenUp" \notin w.broken
  ELSE stepCount > 0 /\ Escapes(Settle(WayOut(w, m), 20), m, writes, stepCount - 1)

\* From each wait, at most three steps of the manual lead to service, with all writes that its cluster has left.
NoDeadEnd ==
  IsSettled => \A m \in Member :
    LET h == world.disk[m].h
    IN Escapes(world, m, IF h = 0 THEN {} ELSE LogOf(world, {n \in Member : world.disk[n].h = h}), 3)
=============================================================================
