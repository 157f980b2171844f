------------------------------- MODULE Alone --------------------------------
(* The only node of a cluster keeps its session without a lease, and then the cluster grows. README.md says what is modelled.

   There is no time here. The model relies on what Takeover.tla shows: a lease ends before its session can expire, and a gateway that depends on a
   lease has stopped by then. ZooKeeper may stand still for as long as it likes, so a lease may end and a write may be committed at any moment. *)
EXTENDS Naturals

CONSTANTS
  First, Second, None,
  MaxEpoch,           \* bound of the search
  \* The protocol's decisions. FALSE breaks it on purpose: TLC must find out.
  NeedsNoLease,       \* a node that uses the right does not fence itself when its lease ends
  RecordedBeforeUse,  \* the right is used only after it was read back from custody
  OthersWait,         \* no other node claims while the right is on record, even if its holder's session has expired
  FormatStopsOld,     \* a version that does not know the right cannot read that custody
  StopsBeforeWithdrawal, \* the holder stops using the right, and then withdraws it
  StopsForGood        \* it does not use the right again in that epoch

VARIABLES
  grown,   \* `cluster grow` has added the second node
  old,     \* the second node runs a version that does not know the right
  daemon,  \* "up", "down", or "buried": an operator has switched its host off
  single,  \* the daemon was started with a configuration that says it is alone, and has not seen another node since
  ph,      \* "standby", "claimed" or "holding"
  ep,      \* the epoch that it acts under
  uses,    \* it uses the right
  gw,      \* its gateway: "in" or "out"
  lease, sess,  \* its lease runs; its ZooKeeper session lives
  elected, \* the node that is first in the election
  claim, cust,  \* the records
  req      \* the write under way of each node, with the records that it was decided on

vars == <<grown, old, daemon, single, ph, ep, uses, gw, lease, sess, elected, claim, cust, req>>
setup == <<grown, old, daemon, single>>
cell == <<ph, ep, uses, gw>>
store == <<claim, cust>>

Nodes == {First, Second}
Other(n) == IF n = First THEN Second ELSE First
Set(f, n, v) == [f EXCEPT ![n] = v]
All(v) == [n \in Nodes |-> v]
NoCustody == [n |-> None, e |-> 0, alone |-> FALSE]
NoWrite == [k |-> None]
Up(n) == daemon[n] = "up"
Old(n) == n = Second /\ old
Reads(n) == Up(n) /\ sess[n] /\ req[n] = NoWrite /\ ~(Old(n) /\ cust.alone /\ FormatStopsOld)
Leads(n) == Reads(n) /\ lease[n] /\ elected = n
HasCustody(n) == cust.n = n /\ cust.e = ep[n]

Init ==
  /\ grown = FALSE /\ old = FALSE /\ daemon = All("down") /\ single = All(FALSE)
  /\ ph = All("standby") /\ ep = All(0) /\ uses = All(FALSE) /\ gw = All("out")
  /\ lease = All(FALSE) /\ sess = All(FALSE) /\ elected = None
  /\ claim = [n |-> None, e |-> 0] /\ cust = NoCustody /\ req = All(NoWrite)

Fence(n) == ph' = Set(ph, n, "standby") /\ ep' = Set(ep, n, 0) /\ uses' = Set(uses, n, FALSE) /\ gw' = Set(gw, n, "out")

-----------------------------------------------------------------------------
(* Operators and processes *)

\* The first node runs on with its old configuration.
Grow ==
  /\ ~grown /\ grown' = TRUE /\ old' \in BOOLEAN
  /\ UNCHANGED <<daemon, single, cell, lease, sess, elected, store, req>>

\* After the growth either configuration may be installed: a rollback, or two daemons that both believe themselves alone.
Start(n) ==
  /\ daemon[n] = "down" /\ ~sess[n] /\ (n = First \/ grown)
  /\ daemon' = Set(daemon, n, "up")
  /\ \E alone \in (IF ~grown THEN {TRUE} ELSE IF Old(n) THEN {FALSE} ELSE BOOLEAN) : single' = Set(single, n, alone)
  /\ UNCHANGED <<grown, old, cell, lease, sess, elected, store, req>>

\* The gateway ends with its daemon. The records stay, and so does a write under way.
Crash(n) ==
  /\ Up(n) /\ daemon' = Set(daemon, n, "down") /\ single' = Set(single, n, FALSE)
  /\ Fence(n) /\ lease' = Set(lease, n, FALSE)
  /\ UNCHANGED <<grown, old, sess, elected, store, req>>

\* What an operator must do before `failover --force`.
Bury(n) ==
  /\ grown /\ daemon[n] = "down" /\ cust.n = n /\ cust.alone
  /\ daemon' = Set(daemon, n, "buried")
  /\ UNCHANGED <<grown, old, single, cell, lease, sess, elected, store, req>>

-----------------------------------------------------------------------------
(* Session, lease and election *)

Renew(n) ==
  /\ Up(n) /\ sess' = Set(sess, n, TRUE) /\ lease' = Set(lease, n, TRUE)
  /\ UNCHANGED <<setup, cell, elected, store, req>>

LeaseEnds(n) ==
  /\ lease[n] /\ lease' = Set(lease, n, FALSE)
  /\ IF uses[n] /\ NeedsNoLease THEN UNCHANGED cell ELSE Fence(n)
  /\ UNCHANGED <<setup, sess, elected, store, req>>

Expire(n) ==
  /\ sess[n] /\ ~lease[n] /\ sess' = Set(sess, n, FALSE)
  /\ elected' = IF elected = n THEN None ELSE elected
  /\ req' = Set(req, n, NoWrite)
  /\ UNCHANGED <<setup, cell, lease, store>>

Stand(n) ==
  /\ Up(n) /\ sess[n] /\ elected = None /\ elected' = n
  /\ UNCHANGED <<setup, cell, lease, sess, store, req>>

MakeWay(n) ==
  /\ Up(n) /\ elected = n /\ ph[n] = "standby" /\ req[n] = NoWrite /\ elected' = None
  /\ UNCHANGED <<setup, cell, lease, sess, store, req>>

-----------------------------------------------------------------------------
(* From standby to a login *)

Write(n, nextClaim, nextCustody) == req' = Set(req, n, [k |-> "write", claim |-> claim, cust |-> cust, c |-> nextClaim, u |-> nextCustody])

\* All or nothing, and only if the records are those that the writer has read.
Commit(n) ==
  /\ req[n] # NoWrite /\ req' = Set(req, n, NoWrite)
  /\ IF req[n].claim = claim /\ req[n].cust = cust THEN claim' = req[n].c /\ cust' = req[n].u ELSE UNCHANGED store
  /\ UNCHANGED <<setup, cell, lease, sess, elected>>

MustWait(n) == OthersWait /\ ~Old(n) /\ cust.alone /\ cust.n # n /\ daemon[cust.n] # "buried"

Claim(n) ==
  /\ Leads(n) /\ ph[n] = "standby" /\ ~MustWait(n) /\ claim.e < MaxEpoch
  /\ ph' = Set(ph, n, "claimed") /\ ep' = Set(ep, n, claim.e + 1)
  /\ Write(n, [n |-> n, e |-> claim.e + 1], cust)
  /\ UNCHANGED <<setup, uses, gw, lease, sess, elected, store>>

\* The former holder has confirmed its stop, or its session has expired.
FormerStopped(n) == cust.n # Other(n) \/ ~sess[Other(n)] \/ (Up(Other(n)) /\ ph[Other(n)] = "standby")

AskCustody(n) ==
  /\ Leads(n) /\ ph[n] = "claimed" /\ claim = [n |-> n, e |-> ep[n]] /\ ~HasCustody(n) /\ FormerStopped(n)
  /\ Write(n, claim, [n |-> n, e |-> ep[n], alone |-> single[n] /\ RecordedBeforeUse])
  /\ UNCHANGED <<setup, cell, lease, sess, elected, store>>

CustodyTaken(n) ==
  /\ Leads(n) /\ ph[n] = "claimed" /\ HasCustody(n)
  /\ ph' = Set(ph, n, "holding") /\ uses' = Set(uses, n, IF RecordedBeforeUse THEN cust.alone ELSE single[n])
  /\ UNCHANGED <<setup, ep, gw, lease, sess, elected, store, req>>

\* It needs the lease and the ledger, also with the right.
Login(n) ==
  /\ Leads(n) /\ ph[n] = "holding" /\ gw' = Set(gw, n, "in")
  /\ UNCHANGED <<setup, ph, ep, uses, lease, sess, elected, store, req>>

-----------------------------------------------------------------------------
(* Giving the right up *)

SeesOther(n) ==
  /\ Reads(n) /\ single[n] /\ sess[Other(n)] /\ single' = Set(single, n, FALSE)
  /\ UNCHANGED <<grown, old, daemon, cell, lease, sess, elected, store, req>>

StopUsing(n) ==
  /\ Leads(n) /\ uses[n] /\ ~single[n] /\ uses' = Set(uses, n, FALSE)
  /\ UNCHANGED <<setup, ph, ep, gw, lease, sess, elected, store, req>>

\* Also of a right that an earlier run has left.
Withdraw(n) ==
  /\ Reads(n) /\ ~Old(n) /\ cust.n = n /\ cust.alone /\ ph[n] # "claimed"
  /\ IF StopsBeforeWithdrawal THEN ~uses[n] ELSE ~single[n]
  /\ Write(n, claim, [cust EXCEPT !.alone = FALSE])
  /\ UNCHANGED <<setup, cell, lease, sess, elected, store>>

\* Only in the broken variant: the other node has gone again, and the withdrawal was not read back yet.
UseAgain(n) ==
  /\ ~StopsForGood /\ Up(n) /\ ph[n] = "holding" /\ HasCustody(n) /\ cust.alone /\ ~sess[Other(n)]
  /\ uses' = Set(uses, n, TRUE)
  /\ UNCHANGED <<setup, ph, ep, gw, lease, sess, elected, store, req>>

Next ==
  \/ Grow
  \/ \E n \in Nodes :
       \/ Start(n) \/ Crash(n) \/ Bury(n)
       \/ Renew(n) \/ LeaseEnds(n) \/ Expire(n) \/ Stand(n) \/ MakeWay(n)
       \/ Commit(n) \/ Claim(n) \/ AskCustody(n) \/ CustodyTaken(n) \/ Login(n)
       \/ SeesOther(n) \/ StopUsing(n) \/ Withdraw(n) \/ UseAgain(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* What must hold *)

SingleSession == ~(gw[First] = "in" /\ gw[Second] = "in")

\* While a node uses the right, it is on record and no other node has claimed.
AloneOnRecord == \A n \in Nodes : uses[n] => HasCustody(n) /\ cust.alone /\ claim.n = n

\* Before the growth, only the end of its daemon ends the session.
KeepsItsSession == [][~grown /\ gw[First] = "in" /\ daemon'[First] = "up" => gw'[First] = "in"]_vars
=============================================================================
