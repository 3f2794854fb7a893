/*
 * The history of a bucket with two keys: writers, a snapshot, the expiry, and a restore that changes both keys.
 * A reader at any moment must see the acknowledged state, with all of the restore or none, and in the snapshot the
 * state at its creation. An atomic block is the moment at which a transaction commits.
 */
#define KEYS 2
#define NOW 255
#define RESTORED 9

typedef Row { byte key, value, since, until };

byte clock;
byte own[KEYS] = 1, own_since[KEYS];     /* object_version */
Row history[6];                          /* object_history; an expired row has the value 0 */
byte rows;
byte staged[KEYS], published;            /* the rows of the restore, and the time from which they are visible */
bool preparing, written[KEYS];
byte snapshot;                           /* its time */
byte writers;                            /* the holders of the bucket's shared lock */
byte expected[KEYS] = 1, expected_in_snapshot[KEYS];   /* only for the assertions */

inline read(k, t, result) {
    result = 0;
    if
    :: published > 0 && published <= t && staged[k] > 0 -> result = staged[k]
    :: else ->
        if
        :: own_since[k] <= t -> result = own[k]
        :: else ->
            for (r : 0 .. rows - 1) {
                if
                :: history[r].key == k && history[r].since <= t && t < history[r].until -> result = history[r].value
                :: else
                fi
            }
        fi
    fi
}

inline replace(k, new_value, t) {
    history[rows].key = k; history[rows].value = own[k]; history[rows].since = own_since[k]; history[rows].until = t;
    rows++;
    own[k] = new_value; own_since[k] = t
}

inline apply(k) {
    if
    :: published > 0 && staged[k] > 0 -> replace(k, staged[k], published); staged[k] = 0
    :: else
    fi
}

active [KEYS] proctype Writer() {
    byte t, value;
    for (value : 2 .. 3) {
        atomic { writers++; clock++; t = clock }
        atomic {
#ifndef BREAK_SETTLE
            apply(_pid);
            written[_pid] = preparing;
#endif
            replace(_pid, value, t);
            expected[_pid] = value;
            writers--
        }
    }
}

active proctype Snapshot() {
    atomic {
#ifndef BREAK_CUT
        writers == 0;
#endif
        clock++; snapshot = clock;
        expected_in_snapshot[0] = expected[0]; expected_in_snapshot[1] = expected[1]
    }
}

/* It examines any one row at any time. */
active proctype Expiry() {
    byte r;
    atomic {
        rows > 0;
        select (r : 0 .. 5);
        if
#ifndef BREAK_HELD
        :: snapshot > 0 && history[r].since <= snapshot && snapshot < history[r].until
#endif
        :: else -> history[r].value = 0
        fi;
        r = 0
    }
}

active proctype Restore() {
    byte k;
    atomic { writers == 0; preparing = true }
    for (k : 0 .. KEYS - 1) { staged[k] = RESTORED }
    atomic {
        writers == 0;
        clock++; published = clock; preparing = false;
        for (k : 0 .. KEYS - 1) {
            if
            :: written[k] -> staged[k] = 0
            :: else -> expected[k] = RESTORED
            fi
        }
    }
    for (k : 0 .. KEYS - 1) { atomic { writers == 0; apply(k) } }
    atomic { writers == 0; published = 0 }
}

active proctype Reader() {
    byte k, r, seen;
    atomic {
        for (k : 0 .. KEYS - 1) {
            read(k, NOW, seen);
            assert(seen == expected[k]);
            read(k, snapshot, seen);
            assert(snapshot == 0 || seen == expected_in_snapshot[k])
        }
    }
}
