/* The eight puzzle of ../models/eight-puzzle.ts: 181,440 states, and one before the board is set up. */
byte board[9];
byte gap;

inline move(by) {
  board[gap] = board[gap + by];
  gap = gap + by;
  board[gap] = 0
}

active proctype puzzle() {
  d_step {
    board[0] = 8; board[1] = 6; board[2] = 7;
    board[3] = 2; board[4] = 5; board[5] = 4;
    board[6] = 3; board[7] = 0; board[8] = 1;
    gap = 7
  }
  do
  :: d_step { gap > 2 -> move(-3) }
  :: d_step { gap < 6 -> move(3) }
  :: d_step { gap % 3 > 0 -> move(-1) }
  :: d_step { gap % 3 < 2 -> move(1) }
  od
}
