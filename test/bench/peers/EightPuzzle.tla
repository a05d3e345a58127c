---------------------------- MODULE EightPuzzle -----------------------------
(* The puzzle of ../models/eight-puzzle.ts. Tile 0 is the gap. *)
EXTENDS Integers, FiniteSets

VARIABLES board, gap

Init == board = <<8, 6, 7, 2, 5, 4, 3, 0, 1>> /\ gap = 8

Move(by) ==
  /\ board' = [board EXCEPT ![gap] = board[gap + by], ![gap + by] = 0]
  /\ gap' = gap + by

Next ==
  \/ gap > 3 /\ Move(-3)
  \/ gap < 7 /\ Move(3)
  \/ gap % 3 # 1 /\ Move(-1)
  \/ gap % 3 # 0 /\ Move(1)

Spec == Init /\ [][Next]_<<board, gap>>

NoTileIsLost == Cardinality({board[square] : square \in 1..9}) = 9
=============================================================================
