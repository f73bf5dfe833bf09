------------------------------ MODULE Serving ------------------------------
(***************************************************************************)
(* Whether a member founds, joins, heals, waits or serves, as a function of *)
(* its own files (the stake), its flags (the order), and the signs that a  *)
(* survey of its peers shows.  Identity.tla checks what follows from it.   *)
(* ServingRules is the code, and a test compares the two on all inputs.    *)
(*                                                                         *)
(* Left out, and why.                                                      *)
(* - Time: no rule depends on it.                                          *)
(* - How answers become signs: Identity.tla has that for its own world.    *)
(***************************************************************************)
EXTENDS Naturals, Sequences

Stakes == {
  "EMPTY",      \* has no data, and has never had contact
  "JOINED",     \* has joined a cluster, and has received no entry yet
  \* The next five are the only member of their cluster, and have met no peer.
  "UNUSED",     \* began empty, and no client has written to it
  "WRITTEN",    \* began empty, and clients have written to it
  "ORDERED",    \* was restored, or is unused since its order, or that order is in doubt
  "CONFIRMED",  \* was rescued or forced on purpose, and then written to
  "STOPPED",    \* has stored that it belongs to another cluster
  "UNMET",      \* is a founder with only the entries from its flags
  "UNWRITTEN",  \* has peers, and no client has written to their cluster
  "SHARED",     \* has peers and data
  "FOLLOWING",  \* is the survivor of a rescue, and still runs with the others
  "LOST",       \* lacks data that it once had
  "PAUSED",     \* was UNWRITTEN, and a member of its former cluster has called
  "REMOVED"}    \* was removed from its cluster

\* The last two are a rescue that is due, with another member or this one as the survivor.
Orders == {"NEW", "EXISTING", "AUTO", "FORCE", "RESCUE", "SURVIVE"}

Signs == {
  "PENDING",        \* a question of this round is still open
  "UNCONFIRMED",    \* the answers need another round
  "SILENT",         \* a member that is needed has not answered, or has other flags
  "UNHEARD",        \* a member of a restored cluster that lists this one has not answered
  "KNOWN",          \* a cluster knows this member with another data dir
  "RETRACTED",      \* the member that knew it so no longer does
  "EXPECTED",       \* its flags list others, or a cluster expects it at its URLs
  "ADDED",          \* a cluster has added this member
  "RECORDED",       \* a founder has stored the id of its present data dir
  "LISTED",         \* a cluster lists this member
  "RUNNING",        \* a member that the rescue needs, or a majority, runs
  "MAJORITY",       \* a cluster that lists this member has a majority
  "REPLACED",       \* a member answers that this one has removed, or left out of its rescue
  "NEWER",          \* a member has writes that the one that is to continue lacks
  "TWO_CLUSTERS",   \* members of different clusters answer
  "OTHER_TOKEN",    \* the cluster that knows this member has another token
  "OTHER_CLUSTER",  \* a cluster does not fit the flags, or has called and is silent now
  "OTHER_STORE",    \* a listed member has data in a cluster of one
  "OTHER_URLS",     \* its data is of a member with other URLs, and its flags list others
  "OTHER_DATA",     \* another data dir lies near the empty one
  "OTHERS_FIRST",   \* another member has to take a step first
  "NO_SOURCE",      \* no member could send the data, or the survivor has none
  "BAD_FLAGS",      \* the flags of a restore do not fit together
  "EARLY",          \* the order names a time that has not come
  "BACKUP"}         \* the backup has writes that would be given up, or may have

Wait(sign) == <<sign, "WAIT">>
Pending == <<"PENDING", "ASK">>

Joiner ==
  << <<"KNOWN", "HEAL">>, Wait("UNHEARD"), <<"OTHER_CLUSTER", "EXIT">>, <<"LISTED", "JOIN">>,
     Pending, <<"UNCONFIRMED", "ASK">>, <<"NONE", "EXIT">> >>

Founder(stake, order) ==
  <<Pending>> \o (IF order = "AUTO" THEN <<Wait("TWO_CLUSTERS")>> ELSE <<>>)
  \o <<Wait("OTHER_TOKEN"), <<"KNOWN", "HEAL">>, <<"ADDED", "JOIN">> >>
  \o IF stake = "JOINED" THEN <<Wait("UNHEARD"), <<"LISTED", "JOIN">>, Wait("NONE")>>
     ELSE <<Wait("OTHER_CLUSTER"), Wait("OTHER_DATA")>>
       \o (IF order = "AUTO"
           THEN << <<"RECORDED", "JOIN">>, Wait("SILENT"), <<"UNCONFIRMED", "ASK">>,
                   <<"LISTED", "JOIN">>, <<"BAD_FLAGS", "EXIT">>, Wait("OTHERS_FIRST") >>
           ELSE << Wait("UNHEARD"), <<"LISTED", "JOIN">>, <<"UNCONFIRMED", "ASK">>, <<"BAD_FLAGS", "EXIT">> >>)
       \o <<Wait("BACKUP"), <<"NONE", "FOUND">> >>

\* A member stores that it has to STOP.  After YIELD it serves again when the majority is gone.
\* DISMISS serves, and tells the members of the replaced cluster that they were removed.
WithData(stake) ==
  LET dismiss == << <<"REPLACED", "DISMISS">> >>
      yield == << <<"MAJORITY", "YIELD">>, <<"OTHER_STORE", "STOP">> >>
      serve == <<Pending, <<"NONE", "SERVE">> >>
  IN CASE stake = "UNUSED" -> << <<"EXPECTED", "SET_ASIDE">> >> \o serve
       [] stake = "WRITTEN" ->
            dismiss \o << <<"KNOWN", "STOP">>, <<"MAJORITY", "STOP">>, <<"OTHER_STORE", "STOP">> >> \o serve
       [] stake = "ORDERED" -> <<Wait("OTHER_URLS")>> \o yield \o serve
       [] stake = "CONFIRMED" -> dismiss \o yield \o serve
       [] stake = "STOPPED" -> <<Wait("NONE")>>
       [] stake = "UNMET" -> << <<"NONE", "FOUND">> >>
       [] OTHER -> << <<"NONE", "SERVE">> >>

Forced == <<Pending, <<"MAJORITY", "SERVE">>, <<"NEWER", "EXIT">>, <<"BACKUP", "EXIT">>, <<"NONE", "FORCE">> >>

Rescued(order) ==
  <<Pending>> \o (IF order = "SURVIVE" THEN << <<"MAJORITY", "SERVE">> >> ELSE <<>>)
  \o <<Wait("EARLY"), Wait("RUNNING"), Wait("NEWER"), Wait("NO_SOURCE"), Wait("SILENT"), Wait("OTHERS_FIRST")>>
  \o (IF order = "SURVIVE" THEN <<Wait("BACKUP")>> ELSE <<>>) \o << <<"NONE", "SET_ASIDE">> >>

Loss(stake, order) ==
  << <<"NO_SOURCE", "EXIT">> >>
  \o CASE order = "FORCE" -> << <<"NONE", "EXIT">> >>
       [] order = "SURVIVE" -> <<Wait("NONE")>>
       [] OTHER -> (IF stake = "PAUSED" THEN << <<"SILENT", "REOPEN">> >> ELSE <<>>)
                   \o << <<"RETRACTED", "REOPEN">>, <<"NONE", "HEAL">> >>

\* Each rule is a sign and an action.  NONE is always seen.
Rules == [stake \in Stakes, order \in Orders |->
  CASE stake \in {"EMPTY", "JOINED"} -> IF order = "EXISTING" THEN Joiner ELSE Founder(stake, order)
    [] stake \in {"LOST", "PAUSED"} -> Loss(stake, order)
    [] stake = "REMOVED" -> << <<"ADDED", "JOIN">>, Wait("NONE")>>
    [] stake = "FOLLOWING" -> <<Pending, <<"RUNNING", "SERVE">>, <<"NONE", "REOPEN">> >>
    [] OTHER -> CASE order = "FORCE" -> Forced
                  [] order \in {"RESCUE", "SURVIVE"} -> Rescued(order)
                  [] OTHER -> WithData(stake)]

\* The first rule whose sign is seen.
Decide(stake, order, IsSeen(_)) ==
  LET rules == Rules[stake, order]
  IN rules[CHOOSE i \in 1..Len(rules) : rules[i][1] = "NONE" \/ IsSeen(rules[i][1])]

Contacts == {
  "PEER_LOST",      \* this member knows the peer with another data dir
  "PRE_RESTORE",    \* the peer knows this member from before this one was restored
  "STRANGER",       \* a peer from outside its cluster knows this member with another data dir
  "SELF_LOST",      \* a peer of its own cluster does
  "PEER_RESTORED",  \* the peer is of another restore
  "SELF_RESTORED",  \* only this member is of a restore
  "MATCHING"}

\* What a running member does after a handshake.  It gives way to another cluster only while it has no writes.
Admit(stake, contact) ==
  CASE contact = "MATCHING" -> "SERVE"
    [] contact = "SELF_LOST" -> "HEAL"
    [] contact = "PEER_RESTORED" /\ stake = "UNMET" -> "SET_ASIDE"
    [] contact = "STRANGER" /\ stake = "UNMET" -> "HEAL"
    [] contact = "STRANGER" /\ stake = "UNWRITTEN" -> "PAUSE"
    [] OTHER -> "REFUSE"
=============================================================================
