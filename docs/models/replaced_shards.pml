/* The shards of a live blob are replaced: a move of one shard, a rewrite with another scheme, and a repair run together with a
 * deletion, the reclaims and the sweep, with a crash or a pause between any two steps. The model checks that a live blob has all
 * its shards, and that they belong to its scheme. blob_lifecycle.pml explains the rules.
 *
 * RULE VERSION  shards are replaced only if the placement is the one that the worker has read, and has the scheme from
 *               which it computed them. -DBREAK_VERSION disables it.
 */
#define SHARDS 6           /* 0, 1: the put; 2: the move; 3: the repair; 4, 5: the rewrite */
#define A_COMMIT 0
#define A_SWEEP 1
#define T_MAX 2

byte now = 0;
bool stored[SHARDS];
byte born[SHARDS];
bit encoding[SHARDS];      /* the scheme for which a shard was computed */
bool retired[SHARDS];      /* in the placement of a dead blob that a replacement has created */

bool live = true;
byte slot[2];
byte placement = 0;
bit scheme = 0;

#define placed(s)  (slot[0] == s || slot[1] == s)
#define young(s)   (now - born[s] <= A_COMMIT)
#define intact(s)  (stored[s] && encoding[s] == scheme)
#ifdef BREAK_VERSION
#define unchanged  true
#else
#define unchanged  (placement == seen)
#endif

inline erase(s)    { assert(!(live && placed(s))); stored[s] = false }
inline write(s, e) { born[s] = now; stored[s] = true; encoding[s] = e }
inline commit()    { placement++; assert(intact(slot[0]) && intact(slot[1])) }

/* A process may stop before any step, and a safety search covers that, since it also explores the runs in which the process is
 * never scheduled again. This includes an answer that is lost after the transaction. */

proctype Clock() { do :: atomic { now < T_MAX -> now++ } :: else -> break od }

/* A move retires the replaced shard, and a repair leaves it to the sweep. Both delete the new one after a refusal. */
proctype Replace(byte s; bool isMove) {
  byte seen; bit seenScheme; bool refused;
  atomic { seen = placement; seenScheme = scheme };
  /* After a conflict, the worker reads the placement again. */
  atomic { write(s, seenScheme); if :: scheme == seenScheme -> seen = placement :: else fi };
  atomic {
    if
    :: live && unchanged && young(s) -> retired[slot[1]] = isMove; slot[1] = s; commit()
    :: else -> refused = true
    fi;
    seen = 0; seenScheme = 0 };
  if :: atomic { refused -> erase(s) } :: else fi
}

proctype Rewrite() {
  byte seen; bool refused;
  atomic { write(4, 1) };
  atomic { write(5, 1); seen = placement };
  atomic {
    if
    :: live && unchanged && young(4) && young(5) ->
       retired[slot[0]] = true; retired[slot[1]] = true; slot[0] = 4; slot[1] = 5; scheme = 1; commit()
    :: else -> refused = true
    fi;
    seen = 0 };
  if :: atomic { refused -> erase(4); erase(5) } :: else fi
}

proctype Delete() { live = false }

/* The reclaims and the sweep: the catalogue names a shard, and the drive deletes it at any later time. */
proctype Collect() {
  byte s;
end:
  do
  :: atomic {
       if :: s = 0 :: s = 1 :: s = 2 :: s = 3 :: s = 4 :: s = 5 fi;
       if
       :: stored[s] && (retired[s] || (!live && placed(s)) || (!placed(s) && now - born[s] > A_SWEEP))
       :: else -> s = SHARDS
       fi };
     atomic { if :: s < SHARDS -> erase(s) :: else fi; s = 0 }
  od
}

init {
  atomic {
    write(0, 0); write(1, 0); slot[0] = 0; slot[1] = 1;
    run Clock(); run Replace(2, true); run Replace(3, false); run Rewrite(); run Delete(); run Collect()
  }
}
