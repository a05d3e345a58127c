-------------------------------- MODULE Saga --------------------------------
(* Orders reserve stock through an outbox and a broker, as in ../models/saga.ts,
   action by action. Its sorted arrays are sets here, and its keys are pairs. *)
EXTENDS Naturals, FiniteSets, Sequences

CONSTANTS Orders, Depth
VARIABLES status, outbox, topic, free, held, seen

stock == <<free, held, seen>>

Init ==
  /\ status = [o \in Orders |-> "new"]
  /\ outbox = <<>>
  /\ topic = <<>>
  /\ free = 2
  /\ held = {}
  /\ seen = {}

Move(o, from, to) ==
  /\ status[o] = from
  /\ status' = [status EXCEPT ![o] = to]
  /\ outbox' = Append(outbox, [key |-> <<to, o>>, sent |-> FALSE])
  /\ UNCHANGED <<topic, stock>>

Place(o) == Move(o, "new", "placed")

Cancel(o) == Move(o, "placed", "cancelled")

Relay ==
  /\ outbox # <<>>
  /\ Len(topic) < Depth
  /\ outbox' = [outbox EXCEPT ![1].sent = TRUE]
  /\ topic' = Append(topic, Head(outbox).key)
  /\ UNCHANGED <<status, stock>>

Trim ==
  /\ outbox # <<>>
  /\ Head(outbox).sent
  /\ outbox' = Tail(outbox)
  /\ UNCHANGED <<status, topic, stock>>

Consume ==
  /\ topic # <<>>
  /\ topic' = Tail(topic)
  /\ LET key == Head(topic)
     IN IF key \in seen
        THEN UNCHANGED stock
        ELSE /\ held' = IF key[1] = "cancelled" THEN held \ {key[2]}
                        ELSE IF free > 0 THEN held \cup {key[2]} ELSE held
             /\ free' = free + Cardinality(held) - Cardinality(held')
             /\ seen' = seen \cup {key}
  /\ UNCHANGED <<status, outbox>>

Settle(o) ==
  /\ status[o] = "placed"
  /\ <<"placed", o>> \in seen
  /\ status' = [status EXCEPT ![o] = IF o \in held THEN "confirmed" ELSE "rejected"]
  /\ UNCHANGED <<outbox, topic, stock>>

Next == Relay \/ Trim \/ Consume \/ \E o \in Orders : Place(o) \/ Cancel(o) \/ Settle(o)

Spec == Init /\ [][Next]_<<status, outbox, topic, stock>>

ConfirmedOrdersHoldStock == \A o \in Orders : status[o] = "confirmed" => o \in held

StockIsConserved == free >= 0 /\ free + Cardinality(held) = 2
=============================================================================
