-------------------------------- MODULE Halt --------------------------------
(* How a halt reaches every node without a quorum, and how it ends. A logout and a pause go the same way.

   The takeover is reduced to what Takeover.tla proves of it: custody passes only when its holder has stopped or its session has expired, and a
   node acts only after it has read its custody back. There is no variable for the quorum or the network: any step may be put off permanently. *)
EXTENDS FiniteSets, TLC

CONSTANTS Nodes, Halts, None,
  \* Decisions of the design. ops/check-model sets one at a time to FALSE.
  ReadsItsFile, AwaitsTheHolder, AwaitsTheDisk, EndsOnlySeen, RemembersEnded

VARIABLES
  rec,     \* coordination: the halts that it remembers, those in force, and who has custody
  held,    \* per node: halts that it has not yet seen in coordination
  disk,    \* per node: the halts in its state directory
  view,    \* per node: its last read of coordination
  acts,    \* per node: it has read its custody back, and its lease runs
  gate,    \* per node: its gate is open
  seen,    \* the halts that the operator of the next unhalt has seen
  certain, \* history: halts that were answered with exit status 0
  ended    \* history: halts that an unhalt has ended

vars == <<rec, held, disk, view, acts, gate, seen, certain, ended>>
Symmetry == Permutations(Nodes) \cup Permutations(Halts)
Unread == [known |-> {}, force |-> {}]
Directives == [known |-> rec.known, force |-> rec.force]

Init ==
  /\ rec = [known |-> {}, force |-> {}, cust |-> None]
  /\ held = [n \in Nodes |-> {}] /\ disk = [n \in Nodes |-> {}] /\ view = [n \in Nodes |-> Unread]
  /\ acts = [n \in Nodes |-> FALSE] /\ gate = [n \in Nodes |-> FALSE]
  /\ seen = {} /\ certain = {} /\ ended = {}

Forbidden(n) == held[n] \cup view[n].force

\* From an operator or from a peer, at any time and any number of times.
Hold(n, h) ==
  /\ h \notin view[n].known \cup held[n]
  /\ held' = [held EXCEPT ![n] = @ \cup {h}]
  /\ gate' = [gate EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<rec, disk, view, acts, seen, certain, ended>>

Save(n) ==
  /\ disk' = [disk EXCEPT ![n] = held[n]]
  /\ UNCHANGED <<rec, held, view, acts, gate, seen, certain, ended>>

Read(n) ==
  /\ view' = [view EXCEPT ![n] = Directives]
  /\ held' = [held EXCEPT ![n] = @ \ rec.known]
  /\ acts' = [acts EXCEPT ![n] = rec.cust = n]
  /\ gate' = [gate EXCEPT ![n] = @ /\ rec.force = {}]
  /\ UNCHANGED <<rec, disk, seen, certain, ended>>

\* Any node may write it. The write checks the version of the directives that the node has read.
Record(n, h) ==
  /\ h \in held[n] /\ view[n] = Directives
  /\ rec' = [rec EXCEPT !.known = @ \cup {h}, !.force = @ \cup {h}]
  /\ UNCHANGED <<held, disk, view, acts, gate, seen, certain, ended>>

TakeCustody(n) ==
  /\ rec.cust = None
  /\ rec' = [rec EXCEPT !.cust = n]
  /\ UNCHANGED <<held, disk, view, acts, gate, seen, certain, ended>>

\* It cedes, or its lease ends and then its session.
LoseCustody(n) ==
  /\ rec.cust = n
  /\ rec' = [rec EXCEPT !.cust = None]
  /\ acts' = [acts EXCEPT ![n] = FALSE] /\ gate' = [gate EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<held, disk, view, seen, certain, ended>>

Open(n) ==
  /\ acts[n] /\ Forbidden(n) = {}
  /\ gate' = [gate EXCEPT ![n] = TRUE]
  /\ UNCHANGED <<rec, held, disk, view, acts, seen, certain, ended>>

Restart(n) ==
  /\ held' = [held EXCEPT ![n] = IF ReadsItsFile THEN disk[n] ELSE {}]
  /\ view' = [view EXCEPT ![n] = Unread]
  /\ acts' = [acts EXCEPT ![n] = FALSE] /\ gate' = [gate EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<rec, disk, seen, certain, ended>>

Answer(h) ==
  /\ \/ \A n \in Nodes : h \in view[n].force \/ (h \in held[n] /\ (AwaitsTheDisk => h \in disk[n]))
     \/ h \in rec.known /\ (AwaitsTheHolder => \A n \in Nodes : rec.cust = n => h \in Forbidden(n))
  /\ certain' = certain \cup {h}
  /\ UNCHANGED <<rec, held, disk, view, acts, gate, seen, ended>>

Look(n) ==
  /\ seen' = Forbidden(n)
  /\ UNCHANGED <<rec, held, disk, view, acts, gate, certain, ended>>

Unhalt(n) ==
  /\ view[n] = Directives /\ held[n] = {}
  /\ EndsOnlySeen => rec.force \subseteq seen
  /\ rec' = [rec EXCEPT !.force = {}, !.known = IF RemembersEnded THEN @ ELSE {}]
  /\ ended' = ended \cup (rec.force \cap seen)
  /\ UNCHANGED <<held, disk, view, acts, gate, seen, certain>>

Next ==
  \/ \E n \in Nodes, h \in Halts : Hold(n, h) \/ Record(n, h)
  \/ \E n \in Nodes : Save(n) \/ Read(n) \/ TakeCustody(n) \/ LoseCustody(n) \/ Open(n) \/ Restart(n) \/ Look(n) \/ Unhalt(n)
  \/ \E h \in Halts : Answer(h)

Spec == Init /\ [][Next]_vars

\* After exit status 0 no gate is open, until an unhalt that has seen the halt.
StopMeansStop == certain \subseteq ended \/ \A n \in Nodes : ~gate[n]

\* A node that slept through the unhalt does not bring the halt back.
EndedStaysEnded == ended \cap rec.force = {}
=============================================================================
