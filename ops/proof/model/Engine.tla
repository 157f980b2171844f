------------------------------- MODULE Engine -------------------------------
(* How the engine and its state follow the leader.

   The takeover is reduced to what Takeover.tla proves of it: at most one node has custody, and only its gate is open. An engine may take any
   time to end after its node has lost custody. Its state is the number of orders that it knows it has placed. No operator overrules the check. *)
EXTENDS Naturals, TLC

CONSTANTS Nodes, None, MaxEpoch, MaxOrders,
  \* Decisions of the design. ops/check-model sets one at a time to FALSE.
  PassesNothingOn, AwaitsTheOldOne, RecordsTheHolder, ChecksTheCopy, AwaitsTheCopy

VARIABLES
  cust,    \* who has custody
  epoch,
  open,    \* its gate is open
  holder,  \* coordination: where the engine ran last
  runs,    \* per node: the epoch of the instance that runs there, or 0
  live,    \* per node: the state in the engine's folders
  copy,    \* per node: the last copy that it has pulled
  placed,  \* the orders at IBKR
  lost     \* history: a switchover has left state behind

vars == <<cust, epoch, open, holder, runs, live, copy, placed, lost>>
Symmetry == Permutations(Nodes)
Zero == [n \in Nodes |-> 0]

Init ==
  /\ cust = None /\ epoch = 0 /\ open = FALSE /\ holder = None
  /\ runs = Zero /\ live = Zero /\ copy = Zero /\ placed = 0 /\ lost = FALSE

TakeCustody(n) ==
  /\ cust = None /\ epoch < MaxEpoch
  /\ cust' = n /\ epoch' = epoch + 1
  /\ UNCHANGED <<open, holder, runs, live, copy, placed, lost>>

\* A crash or the end of a lease. Neither waits for the engine.
LoseCustody ==
  /\ cust' = None /\ open' = FALSE
  /\ UNCHANGED <<epoch, holder, runs, live, copy, placed, lost>>

Open(n) ==
  /\ cust = n /\ (AwaitsTheOldOne => runs[n] \in {0, epoch})
  /\ open' = TRUE
  /\ UNCHANGED <<cust, epoch, holder, runs, live, copy, placed, lost>>

Pull(n) ==
  /\ holder \notin {None, n}
  /\ copy' = [copy EXCEPT ![n] = live[holder]]
  /\ UNCHANGED <<cust, epoch, open, holder, runs, live, placed, lost>>

\* Without the record, a node on which the engine has placed orders takes its own folders for the newest.
Holds(n) == holder \in {None, n} \/ (~RecordsTheHolder /\ live[n] > 0)

Start(n) ==
  /\ cust = n /\ open /\ runs[n] = 0
  /\ Holds(n) \/ (ChecksTheCopy => copy[n] = placed)
  /\ live' = [live EXCEPT ![n] = IF Holds(n) THEN @ ELSE copy[n]]
  /\ holder' = n /\ runs' = [runs EXCEPT ![n] = epoch]
  /\ UNCHANGED <<cust, epoch, open, copy, placed, lost>>

End(n) ==
  /\ runs' = [runs EXCEPT ![n] = 0]
  /\ UNCHANGED <<cust, epoch, open, holder, live, copy, placed, lost>>

Reaches(n) == runs[n] # 0 /\ open /\ (cust = n \/ ~PassesNothingOn)

Order(n) ==
  /\ Reaches(n) /\ placed < MaxOrders
  /\ placed' = placed + 1 /\ live' = [live EXCEPT ![n] = @ + 1]
  /\ UNCHANGED <<cust, epoch, open, holder, runs, copy, lost>>

Switchover(n, m) ==
  /\ cust = n /\ holder = n /\ m # n /\ runs[n] = 0
  /\ AwaitsTheCopy => copy[m] = live[n]
  /\ cust' = None /\ open' = FALSE /\ lost' = (lost \/ copy[m] # placed)
  /\ UNCHANGED <<epoch, holder, runs, live, copy, placed>>

Next ==
  \/ LoseCustody
  \/ \E n \in Nodes : TakeCustody(n) \/ Open(n) \/ Pull(n) \/ Start(n) \/ End(n) \/ Order(n)
  \/ \E n, m \in Nodes : Switchover(n, m)

Spec == Init /\ [][Next]_vars

\* Only the instance of the present epoch reaches IBKR.
SingleEngine == \A n \in Nodes : Reaches(n) => cust = n /\ runs[n] = epoch

\* It knows every order that was placed, and a switchover loses none.
NewestState == ~lost /\ \A n \in Nodes : Reaches(n) => live[n] = placed
=============================================================================
