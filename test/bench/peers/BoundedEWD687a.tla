---- MODULE BoundedEWD687a ----
(* The graph, bound and tree invariant of test/bench/models/ewd687a.ts, for ewd687a/EWD687a.tla of the TLA+ examples. *)
EXTENDS EWD687a, FiniteSets
CONSTANTS P1, P2, P3
Channels == {<<Leader, P1>>, <<P1, P2>>, <<P2, P1>>, <<P2, P3>>}
Bounded == \A e \in Edges : sentUnacked[e] <= 2 /\ rcvdUnacked[e] <= 2 /\ msgs[e] <= 2 /\ acks[e] <= 2

(* Replaces TreeWithRoot, which uses a general graph library. Following the parent edges gives TLC the same work as the port. *)
RECURSIVE ReachesLeader(_, _)
ReachesLeader(p, steps) ==
  \/ p = Leader
  \/ steps > 0 /\ upEdge[p] # NotAnEdge /\ ReachesLeader(upEdge[p][1], steps - 1)
ParentsFormTree == \A child \in DOMAIN upEdge :
  LET e == upEdge[child]
  IN e # NotAnEdge => \A p \in {e[1], e[2]} : ReachesLeader(p, Cardinality(Procs)) /\ ~neutral(p)
====
