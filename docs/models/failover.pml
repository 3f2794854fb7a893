/*
 * The choice of the catalogue's primary, and the replacement of a member (libs/failover, ADR 39).
 *
 * Property: what a client was told, by the acknowledgement of a write or by a read, is a part of every later answer.
 *
 * Raft is a list of rosters to which a node can append if it knows the last one. Nodes learn of it late, and may end a
 * term at any time. A log is a set of records, one bit each: records are numbered in the order of their creation, so a
 * log is the beginning of another if it is a subset of it. With -DREPLACE, node 3 replaces node 2.
 *
 * With -DSHRINK, a primary may dissolve the roster and continue alone (ADR 42). With -DPAIR, the members are node 0,
 * which was the single one, and its successor, node 1.
 */
#ifdef BREAK_INDISPENSABLE
#define PAIR
#endif
#if defined(PAIR) || defined(BREAK_DISSOLVE)
#define SHRINK
#endif
#ifdef BREAK_JOINT
#define REPLACE
#endif
#ifdef BREAK_HANDOVER
#define REPLACE
#endif

#ifdef REPLACE
#define NODES 4
#define DEFAULT_TERMS 2
#else
#define NODES 3
#define DEFAULT_TERMS 3
#endif
#ifndef TERMS
#define TERMS DEFAULT_TERMS
#endif
#ifndef WRITES
#define WRITES 2
#endif
#define VERSIONS (2 * TERMS + 1)
#define NO_PRIMARY 7

#define BEFORE 7  /* Sets of members: nodes 0, 1 and 2; */
#define JOINT 15  /* all four, of which node 2 is leaving; */
#define AFTER 11  /* nodes 0, 1 and 3. */

byte term[VERSIONS], primary[VERSIONS], members[VERSIONS], last;
byte known[NODES];                        /* The version of the roster. */
byte records[NODES], timeline[NODES];
byte confirmed[NODES], barrier[NODES];    /* Of a primary: records that a standby has, and those at its promotion. */
byte promisers[NODES];                    /* Of a primary: the nodes whose promise it still relies on. */
bool leads[NODES];
byte reporters, candidate = NO_PRIMARY;
byte told, nextRecord = 1, writes;
bool indispensable;                       /* Whether node 0 may have commits that no other member has. */
byte dissolver = NO_PRIMARY;              /* The primary whose proposal to dissolve the roster is on its way. */
hidden byte n, found;

#define HAS(set, node) (((set) >> (node)) & 1)
#define WITHIN(part, all) (((part) & ~(all)) == 0)
#define SIZE(s) (HAS(s, 0) + HAS(s, 1) + HAS(s, 2) + HAS(s, 3) + HAS(s, 4) + HAS(s, 5) + HAS(s, 6))
#define TERM(node) term[known[node]]
#define COUNTING(node) (members[known[node]] == JOINT -> AFTER : members[known[node]])
#define DISSOLVED(version) (SIZE(members[version]) == 1)
#define ELECTING (primary[last] == NO_PRIMARY)
#define PROMISED(node) HAS(promisers[0] | promisers[1] | promisers[2] | promisers[NODES - 1], node)

#ifdef BREAK_FENCE
#define FOLLOWS(node, p) (leads[p] && !leads[node] && timeline[node] <= TERM(p))
#else
#define FOLLOWS(node, p) (leads[p] && p != node && TERM(node) == TERM(p) && primary[known[node]] == p)
#endif

#if defined(BREAK_MAJORITY)
#define NEEDED 1
#elif defined(BREAK_JOINT)
#define NEEDED 2
#else
#define NEEDED (SIZE(members[last]) - 1)
#endif

#ifdef BREAK_TIMELINE
#define NOT_NEWER(a, b) (SIZE(records[a]) <= SIZE(records[b]))
#else
#define NOT_NEWER(a, b) (timeline[a] < timeline[b] || (timeline[a] == timeline[b] && records[a] <= records[b]))
#endif
#define SUPPORTS(a, b) (a < NODES && HAS(reporters, a) && NOT_NEWER(a % NODES, b))

#ifdef BREAK_BARRIER
#define PASSED(node) true
#else
#define PASSED(node) WITHIN(barrier[node], confirmed[node])
#endif

#ifdef BREAK_LEASE
#define LEASED(node) true
#else
#define LEASED(node) ((promisers[node] & COUNTING(node)) != 0)
#endif

#define SERVES(node) (leads[node] && PASSED(node) && LEASED(node) && !indispensable)

#ifdef BREAK_INDISPENSABLE
#define COMPLETE(node) true
#else
#define COMPLETE(node) (!indispensable || SUPPORTS(0, node))
#endif

#ifdef BREAK_DISSOLVE
#define ALONE(node) (dissolver == node)
#else
#define ALONE(node) (DISSOLVED(known[node]) && primary[known[node]] == node)
#endif

#ifdef BREAK_HANDOVER
#define HANDED_OVER(node, p) true
#else
#define HANDED_OVER(node, p) (node != p && WITHIN(confirmed[p], records[node]))
#endif

inline append(newTerm, newPrimary, newMembers) {
    term[last + 1] = newTerm; primary[last + 1] = newPrimary; members[last + 1] = newMembers; last++;
    dissolver = NO_PRIMARY  /* Raft accepts one successor of a version. */
}

inline write(node) { records[node] = records[node] | nextRecord; nextRecord = nextRecord << 1 }

inline endPrimary(node) {
    leads[node] = false; confirmed[node] = 0; barrier[node] = 0; promisers[node] = 0;
    candidate = (candidate == node -> NO_PRIMARY : candidate)
}

inline tell(answer) { assert(WITHIN(told, answer) || WITHIN(answer, told)); told = told | answer }

/* The standby gets the whole log: streamed, or as a new copy if its own has diverged. A learner confirms nothing. */
inline replicate(node, p) {
    records[node] = records[p]; timeline[node] = timeline[p];
    if :: HAS(COUNTING(p), node) -> confirmed[p] = records[p]; tell(confirmed[p]) :: else fi
}

#define WITH(p) \
    :: d_step { FOLLOWS(me, p) -> replicate(me, p) } \
    :: d_step { leads[p] && TERM(me) == TERM(p) && HAS(COUNTING(p), me) -> promisers[p] = promisers[p] | 1 << me }

proctype Node(byte me) {
end:
    do
    :: d_step { known[me] < last -> if :: TERM(me) < term[last] -> endPrimary(me) :: else fi; known[me] = last }
    :: d_step { leads[me] -> endPrimary(me) }  /* A crash. By rule STANDBY, the server does not lead again. */
    :: d_step { promisers[me] != 0 -> promisers[me] = 0 }  /* A lease ends for the primary first. */
    :: d_step { known[me] == last && ELECTING && HAS(members[last], me) && !PROMISED(me) ->
            reporters = reporters | 1 << me }
    :: d_step { HAS(reporters, me) && COMPLETE(me) &&
                SUPPORTS(0, me) + SUPPORTS(1, me) + SUPPORTS(2, me) + SUPPORTS(3, me) >= NEEDED ->
            append(term[last], me, members[last]); known[me] = last; reporters = 0; candidate = me }
    :: d_step { candidate == me ->
            candidate = NO_PRIMARY; leads[me] = true; timeline[me] = TERM(me); write(me); barrier[me] = records[me] }
    :: d_step { SERVES(me) && writes < WRITES -> writes++; write(me) }
    :: d_step { SERVES(me) -> found = confirmed[me] | barrier[me]; assert(WITHIN(told, found)); told = found }
    WITH((me + 1) % NODES)
    WITH((me + 2) % NODES)
#ifdef SHRINK
    :: d_step { indispensable && leads[me] && PASSED(me) && known[me] == last -> indispensable = false }
    :: d_step { SERVES(me) && known[me] == last -> dissolver = me }
    :: d_step { dissolver == me -> append(term[last], me, 1 << me) }  /* Also after a crash of the sender. */
    :: d_step { ALONE(me) -> assert(WITHIN(told, records[me])); told = records[me] }
    :: d_step { ALONE(me) && writes < WRITES -> writes++; write(me) }
#endif
#ifdef REPLACE
    WITH((me + 3) % NODES)
    :: d_step { SERVES(me) && known[me] == last && members[last] == BEFORE ->
            append(term[last], me, JOINT); known[me] = last }
    :: d_step { SERVES(me) && known[me] == last && members[last] == JOINT && me != 2 &&
                (HANDED_OVER(0, me) || HANDED_OVER(1, me) || HANDED_OVER(3, me)) ->
            append(term[last], me, AFTER); known[me] = last }
#endif
    od
}

init {
    d_step {
#ifdef PAIR
        term[0] = 2; primary[0] = NO_PRIMARY; members[0] = 3; indispensable = true; write(0); told = records[0];
#else
        term[0] = 1; primary[0] = 0; members[0] = BEFORE; leads[0] = true;
#endif
        for (n : 0 .. NODES - 1) { timeline[n] = 1 }
    }
    atomic {
        run Node(0); run Node(1);
#ifndef PAIR
        run Node(2);
#endif
#ifdef REPLACE
        run Node(3)
#endif
    }
end:
    do
    :: d_step { term[last] < TERMS && !ELECTING && !DISSOLVED(last) ->
            append(term[last] + 1, NO_PRIMARY, members[last]) }
    od
}
