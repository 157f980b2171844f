------------------------------- MODULE Engine -------------------------------
(* How the engine and its state follow the leader.

   The takeover is reduced to what Takeover.tla proves of it: at most one node has custody, and only its gate is open. An engine may take any
   time to end after its node has lost custody. Its state is the number of its last order, which it records before it sends the order. No
   operator starts it. *)
EXTENDS Naturals, TLC

CONSTANTS Nodes, None, MaxEpoch, MaxOrders,
  \* Decisions of the design. ops/check-model sets one at a time to FALSE.
  PassesNothingOn, AwaitsTheOldOne, RecordsTheHolder, AwaitsTheCopy, HoldsTheOrder, RecordsTheLag, FlushesFirst

VARIABLES
  cust,    \* who has custody
  epoch,
  open,    \* its gate is open
  holder,  \* coordination: where the engine ran last
  runs,    \* per node: the epoch of the instance that runs there, or 0
  live,    \* per node: the state in the engine's folders
  copy,    \* per node: the last copy that it has pulled
  holds,   \* the holder's relay keeps orders back
  inStep,  \* coordination: the other node has the state of every order that has passed
  sent,    \* per node: an order of its engine is at the relay
  placed,  \* the last order at IBKR
  lost     \* history: a switchover has left state behind

vars == <<cust, epoch, open, holder, runs, live, copy, holds, inStep, sent, placed, lost>>
step == <<holds, inStep>>
Symmetry == Permutations(Nodes)
Zero == [n \in Nodes |-> 0]

Init ==
  /\ cust = None /\ epoch = 0 /\ open = FALSE /\ holder = None
  /\ runs = Zero /\ live = Zero /\ copy = Zero /\ placed = 0 /\ lost = FALSE
  /\ holds = FALSE /\ inStep = FALSE /\ sent = [n \in Nodes |-> FALSE]

TakeCustody(n) ==
  /\ cust = None /\ epoch < MaxEpoch
  /\ cust' = n /\ epoch' = epoch + 1
  /\ UNCHANGED <<open, holder, runs, live, copy, step, sent, placed, lost>>

\* A crash or the end of a lease. Neither waits for the engine.
LoseCustody ==
  /\ cust' = None /\ open' = FALSE
  /\ UNCHANGED <<epoch, holder, runs, live, copy, step, sent, placed, lost>>

Open(n) ==
  /\ cust = n /\ (AwaitsTheOldOne => runs[n] \in {0, epoch})
  /\ open' = TRUE
  /\ UNCHANGED <<cust, epoch, holder, runs, live, copy, step, sent, placed, lost>>

Pull(n) ==
  /\ holder \notin {None, n}
  /\ copy' = [copy EXCEPT ![n] = live[holder]]
  /\ UNCHANGED <<cust, epoch, open, holder, runs, live, step, sent, placed, lost>>

Copied(n) == \A m \in Nodes \ {n} : copy[m] = live[n]

\* Orders begin to wait before the standby is on record, and go on waiting until it no longer is.
Step(n) ==
  /\ cust = n /\ holder = n
  /\ \/ holds' = TRUE /\ UNCHANGED inStep
     \/ holds /\ (FlushesFirst => Copied(n)) /\ inStep' = TRUE /\ UNCHANGED holds
     \/ inStep' = FALSE /\ UNCHANGED holds
     \/ (RecordsTheLag => ~inStep) /\ holds' = FALSE /\ UNCHANGED inStep
  /\ UNCHANGED <<cust, epoch, open, holder, runs, live, copy, sent, placed, lost>>

\* Without the record, a node on which the engine has placed orders takes its own folders for the newest.
Holds(n) == holder \in {None, n} \/ (~RecordsTheHolder /\ live[n] > 0)

\* Otherwise it needs the holder's last state.
Start(n) ==
  /\ cust = n /\ open /\ runs[n] = 0
  /\ IF Holds(n) \/ inStep THEN TRUE ELSE runs[holder] = 0 /\ copy[n] = live[holder]
  /\ live' = [live EXCEPT ![n] = IF Holds(n) THEN @ ELSE copy[n]]
  /\ holder' = n /\ runs' = [runs EXCEPT ![n] = epoch] /\ holds' = FALSE /\ inStep' = FALSE
  /\ UNCHANGED <<cust, epoch, open, copy, sent, placed, lost>>

End(n) ==
  /\ runs' = [runs EXCEPT ![n] = 0] /\ sent' = [sent EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<cust, epoch, open, holder, live, copy, step, placed, lost>>

Reaches(n) == runs[n] # 0 /\ open /\ (cust = n \/ ~PassesNothingOn)

Send(n) ==
  /\ runs[n] # 0 /\ ~sent[n] /\ live[n] < MaxOrders
  /\ live' = [live EXCEPT ![n] = @ + 1] /\ sent' = [sent EXCEPT ![n] = TRUE]
  /\ UNCHANGED <<cust, epoch, open, holder, runs, copy, step, placed, lost>>

Pass(n) ==
  /\ Reaches(n) /\ sent[n] /\ (HoldsTheOrder /\ holds => Copied(n))
  /\ placed' = live[n] /\ sent' = [sent EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<cust, epoch, open, holder, runs, live, copy, step, lost>>

Switchover(n, m) ==
  /\ cust = n /\ holder = n /\ m # n /\ runs[n] = 0
  /\ AwaitsTheCopy => copy[m] = live[n]
  /\ cust' = None /\ open' = FALSE /\ lost' = (lost \/ copy[m] # live[n])
  /\ UNCHANGED <<epoch, holder, runs, live, copy, step, sent, placed>>

Next ==
  \/ LoseCustody
  \/ \E n \in Nodes : TakeCustody(n) \/ Open(n) \/ Pull(n) \/ Step(n) \/ Start(n) \/ End(n) \/ Send(n) \/ Pass(n)
  \/ \E n, m \in Nodes : Switchover(n, m)

Spec == Init /\ [][Next]_vars

\* Only the instance of the present epoch reaches IBKR.
SingleEngine == \A n \in Nodes : Reaches(n) => cust = n /\ runs[n] = epoch

\* A switchover loses nothing.
NewestState == ~lost

\* It knows every order that has passed.
NoWorseThanReboot == \A n \in Nodes : Reaches(n) => live[n] >= placed
=============================================================================
