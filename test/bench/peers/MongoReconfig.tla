--------------------------- MODULE MongoReconfig ----------------------------
(* MongoDB's logless reconfiguration (Schultz, Zhou, Dardik and Tripakis), as in
   ../models/mongo-reconfig.ts with oplog=false, action by action. *)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS Servers, MaxTerm, MaxVersion
VARIABLES term, isPrimary, config

Groups == SUBSET Servers \ {{}}
QuorumSize(members) == Cardinality(members) \div 2 + 1

HasQuorum(self, Agrees(_)) ==
  Cardinality({s \in config[self].members : Agrees(s)}) >= QuorumSize(config[self].members)

IsNewer(one, other) ==
  one.term > other.term \/ (one.term = other.term /\ one.version > other.version)

Init ==
  /\ term = [s \in Servers |-> 0]
  /\ isPrimary = [s \in Servers |-> FALSE]
  /\ \E members \in Groups :
       config = [s \in Servers |-> [members |-> members, version |-> 1, term |-> 0]]

Supporters(self) ==
  {s \in config[self].members : term[s] <= term[self] /\ ~IsNewer(config[s], config[self])}

Elect(self) ==
  /\ self \in config[self].members
  /\ \E voters \in SUBSET Supporters(self) :
       /\ self \in voters
       /\ Cardinality(voters) >= QuorumSize(config[self].members)
       /\ term' = [s \in Servers |-> IF s \in voters THEN term[self] + 1 ELSE term[s]]
       /\ isPrimary' = [s \in Servers |-> IF s \in voters THEN s = self ELSE isPrimary[s]]
       /\ config' = [config EXCEPT ![self].term = term[self] + 1]

LearnTerm(self) ==
  \E s \in Servers :
    /\ term[s] > term[self]
    /\ term' = [term EXCEPT ![self] = term[s]]
    /\ isPrimary' = [isPrimary EXCEPT ![self] = FALSE]
    /\ UNCHANGED config

Reconfigure(self) ==
  LET old == config[self]
  IN /\ isPrimary[self]
     /\ HasQuorum(self, LAMBDA s : config[s].version = old.version /\ config[s].term = old.term)
     /\ HasQuorum(self, LAMBDA s : term[s] = term[self])
     /\ \E members \in Groups :
          /\ self \in members
          /\ QuorumSize(old.members) + QuorumSize(members) > Cardinality(old.members \cup members)
          /\ config' = [config EXCEPT ![self] =
                          [members |-> members, version |-> old.version + 1, term |-> term[self]]]
     /\ UNCHANGED <<term, isPrimary>>

LearnConfig(self) ==
  /\ ~isPrimary[self]
  /\ \E s \in Servers :
       /\ IsNewer(config[s], config[self])
       /\ config' = [config EXCEPT ![self] = config[s]]
  /\ UNCHANGED <<term, isPrimary>>

Next == \E s \in Servers : Elect(s) \/ LearnTerm(s) \/ Reconfigure(s) \/ LearnConfig(s)

Spec == Init /\ [][Next]_<<term, isPrimary, config>>

WithinBounds == \A s \in Servers : term[s] <= MaxTerm /\ config[s].version <= MaxVersion

Symmetry == Permutations(Servers)

ElectionSafety ==
  \A one, other \in {s \in Servers : isPrimary[s]} : term[one] = term[other] => one = other
=============================================================================
