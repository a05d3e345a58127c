--------------------------- MODULE TwoPhaseCommit ---------------------------
(* The plain system of test/bench/models/two-phase-commit.ts, action by action. *)
EXTENDS Naturals

CONSTANT Count
VARIABLES tm, rm, tmPrepared, prepared, commit, abort

Managers == 1..Count
vars == <<tm, rm, tmPrepared, prepared, commit, abort>>

Init ==
  /\ tm = "init"
  /\ rm = [m \in Managers |-> "working"]
  /\ tmPrepared = [m \in Managers |-> FALSE]
  /\ prepared = [m \in Managers |-> FALSE]
  /\ commit = FALSE
  /\ abort = FALSE

TmCommits ==
  /\ tm = "init"
  /\ \A m \in Managers : tmPrepared[m]
  /\ tm' = "committed"
  /\ commit' = TRUE
  /\ UNCHANGED <<rm, tmPrepared, prepared, abort>>

TmAborts ==
  /\ tm = "init"
  /\ tm' = "aborted"
  /\ abort' = TRUE
  /\ UNCHANGED <<rm, tmPrepared, prepared, commit>>

TmReceivesPrepared(m) ==
  /\ tm = "init"
  /\ prepared[m]
  /\ tmPrepared' = [tmPrepared EXCEPT ![m] = TRUE]
  /\ UNCHANGED <<tm, rm, prepared, commit, abort>>

Prepares(m) ==
  /\ rm[m] = "working"
  /\ rm' = [rm EXCEPT ![m] = "prepared"]
  /\ prepared' = [prepared EXCEPT ![m] = TRUE]
  /\ UNCHANGED <<tm, tmPrepared, commit, abort>>

ChoosesToAbort(m) ==
  /\ rm[m] = "working"
  /\ rm' = [rm EXCEPT ![m] = "aborted"]
  /\ UNCHANGED <<tm, tmPrepared, prepared, commit, abort>>

ReceivesCommit(m) ==
  /\ commit
  /\ rm' = [rm EXCEPT ![m] = "committed"]
  /\ UNCHANGED <<tm, tmPrepared, prepared, commit, abort>>

ReceivesAbort(m) ==
  /\ abort
  /\ rm' = [rm EXCEPT ![m] = "aborted"]
  /\ UNCHANGED <<tm, tmPrepared, prepared, commit, abort>>

Next ==
  \/ TmCommits
  \/ TmAborts
  \/ \E m \in Managers :
       \/ TmReceivesPrepared(m)
       \/ Prepares(m)
       \/ ChoosesToAbort(m)
       \/ ReceivesCommit(m)
       \/ ReceivesAbort(m)

Spec == Init /\ [][Next]_vars

Some(state) == \E m \in Managers : rm[m] = state

Consistent == ~(Some("aborted") /\ Some("committed"))
=============================================================================
