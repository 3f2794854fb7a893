/*
 * A bucket with two keys and a branch of it: writers in both, a snapshot of either, a merge, the deletion of the branch,
 * and the expiry of both histories. No blob that the bucket, the branch or the snapshot can read is freed, each of them
 * shows its acknowledged state, and a merge replaces no change of the bucket.
 * A d_step is one transaction. history.pml shows why a cut may be treated as one.
 */
#define KEYS 2
#define ROWS 10
#define NOW 255
#define BEGINNING 0

/* The owners of rows. STAGED is the id of the merge. */
#define UNUSED 0
#define BASE 1
#define BRANCH 2
#define STAGED 3

/* An object is the number of its blob. The bucket begins with the blobs 1 and 2. */
#define DELETED 0
#define NO_ROW 255

/* A row is in object_version while until is NOW, and then in object_history. */
typedef Row { byte owner, key, blob, since, until };
typedef Objects { byte blob[KEYS] };

Row row[ROWS];
byte refs[6];                            /* a blob is freed when its last reference is removed */
byte clock;
byte base_at;                            /* of the branch, while it exists */
byte snapshot_of, snapshot_at;
byte cut, source_at;                     /* of the merge, while it is prepared */
byte published;
bool written[KEYS], conflict;
Objects expected[3], in_snapshot, at_branching, to_merge;   /* only for the assertions */

hidden byte i, j, k, r, place, seen, former, wanted;

inline find(o, ky, t) {
    place = NO_ROW;
    for (i : 0 .. ROWS - 1) {
        if
        :: row[i].owner == o && row[i].key == ky && row[i].since <= t && (t < row[i].until || row[i].until == NOW) ->
            place = i
        :: else
        fi
    }
}

/* layers_of and version_in: the first layer with a row for the key decides. */
inline read_base(ky, t) {
    place = NO_ROW;
    if :: published > 0 && published <= t -> find(STAGED, ky, NOW) :: else fi;
    if :: place == NO_ROW -> find(BASE, ky, t) :: else fi
}

inline read(o, ky, t) {
    if
    :: o == BASE -> read_base(ky, t)
    :: else -> find(BRANCH, ky, t); if :: place == NO_ROW -> read_base(ky, base_at) :: else fi
    fi;
    seen = (place == NO_ROW -> DELETED : row[place].blob)
}

inline insert(o, ky, b, t) {
    i = 0;
    do :: row[i].owner != UNUSED -> i++ :: else -> break od;
    row[i].owner = o; row[i].key = ky; row[i].blob = b; row[i].since = t; row[i].until = NOW
}

inline take_reference(b) { if :: b != DELETED -> refs[b]++ :: else fi }

inline clone(o, ky, b, t) {
    insert(o, ky, b, t);
#ifndef BREAK_CLONE
    take_reference(b)
#endif
}

inline erase(r) { row[r].owner = UNUSED; row[r].key = 0; row[r].blob = 0; row[r].since = 0; row[r].until = 0 }

inline release(r) { if :: row[r].blob != DELETED -> refs[row[r].blob]-- :: else fi; erase(r) }

inline release_all(o) { for (j : 0 .. ROWS - 1) { if :: row[j].owner == o -> release(j) :: else fi } }

/* The former row moves to the history with its reference. Only a branch needs a delete marker. */
inline replace(o, ky, b, t) {
    find(o, ky, NOW);
    if :: place != NO_ROW -> row[place].until = t :: else fi;
    if :: b != DELETED || o == BRANCH -> insert(o, ky, b, t) :: else fi
}

inline apply(ky) {
    find(STAGED, ky, NOW);
    if
    :: published > 0 && place != NO_ROW -> wanted = row[place].blob; erase(place); replace(BASE, ky, wanted, published)
    :: else
    fi
}

inline settle(o, ky) {
    if
    :: o == BASE -> apply(ky); written[ky] = cut > 0
    :: else ->
        read(BRANCH, ky, NOW);
        if :: seen != DELETED && row[place].owner != BRANCH -> clone(BRANCH, ky, seen, BEGINNING) :: else fi
    fi
}

inline write(o, ky, b) {
    settle(o, ky);
    clock++;
    replace(o, ky, b, clock); take_reference(b);
    expected[o].blob[ky] = b
}

inline copy(from, to) { to.blob[0] = from.blob[0]; to.blob[1] = from.blob[1] }

inline forget(state) { state.blob[0] = 0; state.blob[1] = 0 }

inline verify(o, t, state) {
    for (k : 0 .. KEYS - 1) {
        assert(state.blob[k] == DELETED || refs[state.blob[k]] > 0);
        read(o, k, t);
        assert(seen == state.blob[k])
    }
}

/* held_times */
#define SHOWS(o, t) (t > 0 && row[r].owner == o && row[r].since <= t && t < row[r].until)
#ifdef BREAK_BASE
#define HELD_BY_BRANCH false
#else
#define HELD_BY_BRANCH SHOWS(BASE, base_at)
#endif
#ifdef BREAK_MERGE
#define HELD_BY_MERGE false
#else
#define HELD_BY_MERGE (SHOWS(BASE, cut) || SHOWS(BRANCH, source_at))
#endif
#define EXPIRES (row[r].owner != UNUSED && row[r].until != NOW \
    && !SHOWS(snapshot_of, snapshot_at) && !HELD_BY_BRANCH && !HELD_BY_MERGE)

proctype BaseWriter() {
    if
    :: d_step { write(BASE, 0, 3) }
    :: d_step { write(BASE, 0, DELETED) }
    :: d_step { write(BASE, 1, 3) }
    fi
}

proctype BranchWriter() {
end_first:
    if
    :: d_step { base_at > 0; write(BRANCH, 0, 4) }
    :: d_step { base_at > 0; write(BRANCH, 0, DELETED) }
    fi;
end_second:
    if
    :: d_step { base_at > 0; write(BRANCH, 0, 5) }
    :: d_step { base_at > 0; write(BRANCH, 1, 5) }
    fi
}

proctype Snapshot() {
    if
    :: d_step { clock++; snapshot_of = BASE; snapshot_at = clock; copy(expected[BASE], in_snapshot) }
    :: d_step { base_at > 0; clock++; snapshot_of = BRANCH; snapshot_at = clock; copy(expected[BRANCH], in_snapshot) }
    fi
}

/* It deletes the rows of both histories that are not held, at any time. */
proctype Expiry() {
end:
    do
    :: d_step { for (r : 0 .. ROWS - 1) { if :: EXPIRES -> release(r) :: else fi }; skip }
    od
}

/* differences_of and stage_change */
inline stage(ky) {
    read(BASE, ky, base_at); former = seen;
    read(BRANCH, ky, source_at); wanted = seen;
    read(BASE, ky, cut);
    if
    :: wanted == former || wanted == seen
    :: else -> if :: seen != former -> conflict = true :: else -> clone(STAGED, ky, wanted, BEGINNING) fi
    fi
}

proctype Branch() {
    d_step { clock++; base_at = clock; copy(expected[BASE], expected[BRANCH]); copy(expected[BASE], at_branching) }
    d_step { clock++; cut = clock; source_at = clock; copy(expected[BRANCH], to_merge) }
    d_step { stage(0) }
    d_step { stage(1) }
    d_step {
        for (k : 0 .. KEYS - 1) {
            find(STAGED, k, NOW);
            conflict = conflict || written[k] && place != NO_ROW;
            written[k] = false
        }
        if
        :: conflict -> release_all(STAGED)
        :: else ->
            clock++; published = clock;
            for (k : 0 .. KEYS - 1) {
                find(STAGED, k, NOW);
                if
                :: place != NO_ROW ->
                    assert(expected[BASE].blob[k] == at_branching.blob[k]);
                    expected[BASE].blob[k] = to_merge.blob[k]
                :: else ->
                    /* The branch has not changed the key, or the bucket had the same change. */
                    read(BASE, k, cut);
                    assert(to_merge.blob[k] == at_branching.blob[k] || to_merge.blob[k] == seen)
                fi
            }
        fi;
        cut = 0; source_at = 0; conflict = false; forget(at_branching); forget(to_merge)
    }
    d_step { apply(0) }
    d_step { apply(1); published = 0 }
    /* discard_bucket, then delete_discarded_rows */
    d_step {
        base_at = 0; forget(expected[BRANCH]);
        if :: snapshot_of == BRANCH -> snapshot_of = UNUSED; snapshot_at = 0; forget(in_snapshot) :: else fi
    }
    d_step { release_all(BRANCH); skip }
}

/* It changes nothing, so it reads in every state without adding any. */
proctype Reader() {
end:
    do
    :: d_step {
        verify(BASE, NOW, expected[BASE]);
        if :: base_at > 0 -> verify(BRANCH, NOW, expected[BRANCH]) :: else fi;
        if :: snapshot_at > 0 -> verify(snapshot_of, snapshot_at, in_snapshot) :: else fi
    }
    od
}

init {
    atomic {
        d_step { write(BASE, 0, 1); write(BASE, 1, 2) }
        run BaseWriter(); run BranchWriter(); run Snapshot(); run Branch(); run Expiry(); run Reader()
    }
}
