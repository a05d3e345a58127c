/* The puzzle of ../models/eight-puzzle.ts. Tile 0 is the gap. */
byte board[9] = { 8, 6, 7, 2, 5, 4, 3, 0, 1 };
byte gap = 7;

#define TILE(square) (1 << board[square])
#define ROW(first) (TILE(first) | TILE(first + 1) | TILE(first + 2))
#define NO_TILE_IS_LOST ((ROW(0) | ROW(3) | ROW(6)) == 511)

inline move(by) {
  board[gap] = board[gap + by];
  gap = gap + by;
  board[gap] = 0;
  assert(NO_TILE_IS_LOST)
}

active proctype puzzle() {
  do
  :: d_step { gap > 2 -> move(-3) }
  :: d_step { gap < 6 -> move(3) }
  :: d_step { gap % 3 > 0 -> move(-1) }
  :: d_step { gap % 3 < 2 -> move(1) }
  od
}
