/* The plain system of test/bench/models/two-phase-commit.ts with eight managers, action by action. */
#define COUNT 8
mtype = { undecided, working, prepared_, committed, aborted };

mtype tm = undecided;
mtype rm[COUNT] = working;
bool tmPrepared[COUNT];
bool prepared[COUNT];
bool commit;
bool abort;

#define ALL_PREPARED (tmPrepared[0] && tmPrepared[1] && tmPrepared[2] && tmPrepared[3] && tmPrepared[4] && \
                      tmPrepared[5] && tmPrepared[6] && tmPrepared[7])

#define HAS(at) (rm[0] == at || rm[1] == at || rm[2] == at || rm[3] == at || rm[4] == at || \
                 rm[5] == at || rm[6] == at || rm[7] == at)

#define CONSISTENT !(HAS(aborted) && HAS(committed))

#define MANAGER(m) \
  :: d_step { tm == undecided && prepared[m] && !tmPrepared[m] -> tmPrepared[m] = true } \
  :: d_step { rm[m] == working -> rm[m] = prepared_; prepared[m] = true } \
  :: d_step { rm[m] == working -> rm[m] = aborted; assert(CONSISTENT) } \
  :: d_step { commit && rm[m] != committed -> rm[m] = committed; assert(CONSISTENT) } \
  :: d_step { abort && rm[m] != aborted -> rm[m] = aborted; assert(CONSISTENT) }

active proctype Protocol() {
end:
  do
  :: d_step { tm == undecided && ALL_PREPARED -> tm = committed; commit = true }
  :: d_step { tm == undecided -> tm = aborted; abort = true }
  MANAGER(0)
  MANAGER(1)
  MANAGER(2)
  MANAGER(3)
  MANAGER(4)
  MANAGER(5)
  MANAGER(6)
  MANAGER(7)
  od
}
