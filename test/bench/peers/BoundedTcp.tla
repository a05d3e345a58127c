---- MODULE BoundedTcp ----
(* The bound of test/bench/models/tcp.ts, for tcp/tcp.tla of the TLA+ examples. *)
EXTENDS tcp
Bounded == \A p \in Peers : Len(network[p]) <= 3
====
