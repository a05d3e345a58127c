------------------------------- MODULE Paxos --------------------------------
(* Lamport's Paxos as in ../models/paxos-tla.ts, action by action. *)
EXTENDS Integers, FiniteSets

CONSTANTS Acceptors, Values, Ballots, NoValue
VARIABLES promised, voted, messages

Quorums == {some \in SUBSET Acceptors : Cardinality(some) = 2}

Init ==
  /\ promised = [a \in Acceptors |-> -1]
  /\ voted = [a \in Acceptors |-> [ballot |-> -1, value |-> NoValue]]
  /\ messages = {}

Send(message) == messages' = messages \cup {message}

Prepare(b) == Send([type |-> "1a", ballot |-> b]) /\ UNCHANGED <<promised, voted>>

Promise(m) ==
  /\ m.type = "1a"
  /\ \E a \in Acceptors :
       /\ promised[a] < m.ballot
       /\ promised' = [promised EXCEPT ![a] = m.ballot]
       /\ Send([type |-> "1b", ballot |-> m.ballot, acceptor |-> a, vote |-> voted[a]])
  /\ UNCHANGED voted

IsSafe(v, promises) ==
  \E quorum \in Quorums :
    LET own == {m \in promises : m.acceptor \in quorum}
    IN /\ Cardinality(own) = Cardinality(quorum)
       /\ \E latest \in own :
            /\ latest.vote.value \in {v, NoValue}
            /\ \A m \in own : m.vote.ballot <= latest.vote.ballot

Propose(b) ==
  /\ ~ \E m \in messages : m.type = "2a" /\ m.ballot = b
  /\ LET promises == {m \in messages : m.type = "1b" /\ m.ballot = b}
     IN \E v \in {one \in Values : IsSafe(one, promises)} :
          Send([type |-> "2a", ballot |-> b, value |-> v])
  /\ UNCHANGED <<promised, voted>>

Accept(m) ==
  /\ m.type = "2a"
  /\ \E a \in Acceptors :
       /\ promised[a] <= m.ballot
       /\ promised' = [promised EXCEPT ![a] = m.ballot]
       /\ voted' = [voted EXCEPT ![a] = [ballot |-> m.ballot, value |-> m.value]]
       /\ Send([type |-> "2b", ballot |-> m.ballot, acceptor |-> a, value |-> m.value])

Next ==
  \/ \E b \in Ballots : Prepare(b) \/ Propose(b)
  \/ \E m \in messages : Promise(m) \/ Accept(m)

Spec == Init /\ [][Next]_<<promised, voted, messages>>

Chosen ==
  LET votes == {m \in messages : m.type = "2b"}
  IN {v \in Values : \E b \in Ballots : Cardinality({m \in votes : m.ballot = b /\ m.value = v}) >= 2}

AtMostOneIsChosen == Cardinality(Chosen) <= 1
=============================================================================
