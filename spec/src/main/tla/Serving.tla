------------------------------ MODULE Serving ------------------------------
(***************************************************************************)
(* Whether a member founds, joins, heals, waits or serves, as a function   *)
(* of its state, its flags, and what it observes when it asks its peers.   *)
(* Identity.tla defines the observations, and checks what follows.         *)
(* ServingRules is the code.  It has the meaning of each name and the      *)
(* reason for each rule, and a test compares the two.                      *)
(*                                                                         *)
(* Left out, and why.                                                      *)
(* - Time: no rule depends on it.                                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

States == {
  "EMPTY", "JOINED", "UNMET", "LONE_UNWRITTEN", "LONE_WRITTEN", "ORDER_UNCONFIRMED", "ORDER_CONFIRMED", "STOPPED",
  "SHARED_UNWRITTEN", "SHARED", "FOLLOWING", "LOST", "PAUSED", "REMOVED"}

\* The last two are a rescue that is due, with another member or this one as the survivor.
Intents == {"NEW", "EXISTING", "AUTO", "FORCE", "RESCUE", "SURVIVE"}

\* A rule is an observation and an action.
Wait(observation) == <<observation, "WAIT">>
Otherwise(action) == <<"OTHERWISE", action>>
AskAll == <<"ANSWER_PENDING", "ASK">>
If(condition, rules) == IF condition THEN rules ELSE <<>>

Joining ==
  << <<"KNOWN_WITH_OTHER_FILES", "HEAL">>, Wait("RESTORED_PEER_SILENT"), <<"MEMBER_LIST_DIFFERS", "EXIT">>,
     <<"AWAITED", "JOIN">>, AskAll, <<"ATTEMPTS_LEFT", "ASK">>, Otherwise("EXIT") >>

FoundingWithAll ==
  << <<"RECORDED", "JOIN">>, Wait("FOUNDER_MISSING"), <<"FOUNDERS_CHANGED", "ASK">>,
     <<"AWAITED", "JOIN">>, <<"BAD_RESTORE_FLAGS", "EXIT">>, Wait("OTHER_FOUNDER_FIRST") >>

FoundingUnopposed ==
  << Wait("RESTORED_PEER_SILENT"), <<"AWAITED", "JOIN">>, Wait("DATA_WAITS"),
     <<"ATTEMPTS_LEFT", "ASK">>, <<"BAD_RESTORE_FLAGS", "EXIT">> >>

Rejoining == <<Wait("RESTORED_PEER_SILENT"), <<"AWAITED", "JOIN">>, Otherwise("WAIT")>>

WithoutEntries(state, isAuto) ==
  <<AskAll>> \o If(isAuto, <<Wait("TWO_CLUSTERS")>>)
  \o <<Wait("OTHER_TOKEN"), <<"KNOWN_WITH_OTHER_FILES", "HEAL">>, <<"ADDED", "JOIN">> >>
  \o IF state = "JOINED" THEN Rejoining
     ELSE <<Wait("OTHER_CLUSTER"), Wait("DATA_NEARBY")>> \o (IF isAuto THEN FoundingWithAll ELSE FoundingUnopposed)
          \o <<Wait("BACKUP_HAS_CLUSTER"), Otherwise("FOUND")>>

Serve == <<AskAll, Otherwise("SERVE")>>
GiveWay == << <<"DATA_ELSEWHERE", "SET_ASIDE">> >> \o Serve
LoneUnwritten == << <<"FLAGS_LIST_OTHERS", "SET_ASIDE">>, <<"EXPECTED", "SET_ASIDE">> >> \o GiveWay

\* A member stores that it has to STOP.  After WAIT it serves again when the other cluster is gone.
LoneWritten == << <<"OWN_CLUSTER_CALLS", "STOP">>, <<"OUTVOTED", "STOP">>, <<"OTHER_LONE_STORE", "STOP">> >> \o Serve
Unconfirmed == <<Wait("TWIN_POSSIBLE"), Wait("OUTVOTED"), <<"OTHER_LONE_STORE", "STOP">> >> \o Serve
Confirmed == <<Wait("OUTGROWN"), <<"RIVAL_ORDER", "STOP">>, AskAll, <<"FORMER_MEMBER_CALLS", "WARN">>,
               Otherwise("SERVE")>>

Forcing ==
  << AskAll, <<"COMPLETES_MAJORITY", "SERVE">>, <<"PEER_IS_NEWER", "EXIT">>, <<"BACKUP_IS_NEWER", "EXIT">>,
     Otherwise("FORCE") >>

Rescuing(isSurvivor) ==
  <<AskAll>> \o If(isSurvivor, << <<"CAN_FOLLOW", "SERVE">> >>)
  \o <<Wait("TOO_EARLY"), Wait("OTHERS_RUN"), Wait("SURVIVOR_OUTDATED"), Wait("SURVIVOR_EMPTY"),
       Wait("PARTICIPANT_MISSING"), Wait("OTHER_SETS_ASIDE_FIRST")>>
  \o If(isSurvivor, <<Wait("BACKUP_IS_NEWER")>>) \o <<Otherwise("SET_ASIDE")>>

WithPeers(intent) ==
  CASE intent = "FORCE" -> Forcing
    [] intent \in {"RESCUE", "SURVIVE"} -> Rescuing(intent = "SURVIVE")
    [] OTHER -> <<Wait("REPLACED")>> \o Serve

AfterLoss(state, intent) ==
  CASE intent = "FORCE" -> <<Otherwise("EXIT")>>
    [] intent = "SURVIVE" -> <<Otherwise("WAIT")>>
    [] OTHER -> If(state = "PAUSED", << <<"WITNESSES_SILENT", "REOPEN">> >>)
                \o << <<"WITNESS_RETRACTED", "REOPEN">>, Otherwise("HEAL") >>

Rules == [state \in States, intent \in Intents |->
  CASE state \in {"EMPTY", "JOINED"} -> IF intent = "EXISTING" THEN Joining ELSE WithoutEntries(state, intent = "AUTO")
    [] state = "UNMET" -> <<Otherwise("FOUND")>>
    [] state = "LONE_UNWRITTEN" -> LoneUnwritten
    [] state = "LONE_WRITTEN" -> LoneWritten
    [] state = "ORDER_UNCONFIRMED" -> Unconfirmed
    [] state = "ORDER_CONFIRMED" -> Confirmed
    [] state = "STOPPED" -> <<Otherwise("WAIT")>>
    [] state = "SHARED_UNWRITTEN" -> GiveWay
    [] state = "SHARED" -> WithPeers(intent)
    [] state = "FOLLOWING" -> <<AskAll, <<"OTHERS_RUN", "SERVE">>, Otherwise("REOPEN")>>
    [] state \in {"LOST", "PAUSED"} -> << <<"NO_SOURCE", "EXIT">> >> \o AfterLoss(state, intent)
    [] state = "REMOVED" -> << <<"ADDED_AGAIN", "JOIN">>, Otherwise("WAIT")>>]

\* The first rule whose observation holds.
Decide(state, intent, Holds(_)) ==
  LET rules == Rules[state, intent]
  IN rules[CHOOSE i \in 1..Len(rules) : rules[i][1] = "OTHERWISE" \/ Holds(rules[i][1])]

\* Whether a member that runs gives serializable reads, snapshots and hashes.
MayShow(hasData, hasHadLeader) == hasData \/ hasHadLeader

Contacts == {"PEER_LOST", "PRE_RESTORE", "STRANGER", "SELF_LOST", "PEER_RESTORED", "SELF_RESTORED", "MATCHING"}

\* What a running member does after a handshake.  It gives way to another cluster only while it has no writes.
Admit(state, contact) ==
  CASE contact = "MATCHING" -> "SERVE"
    [] contact = "SELF_LOST" -> "HEAL"
    [] contact = "PEER_RESTORED" /\ state = "UNMET" -> "SET_ASIDE"
    [] contact = "STRANGER" /\ state = "UNMET" -> "HEAL"
    [] contact = "STRANGER" /\ state = "SHARED_UNWRITTEN" -> "PAUSE"
    [] OTHER -> "REFUSE"
=============================================================================
