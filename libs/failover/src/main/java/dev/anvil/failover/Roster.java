package dev.anvil.failover;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of the catalogue and their primary. This is the only value on which the nodes need consensus: Raft
 * accepts one successor for each version. Nodes pass it on to each other, so every roster that a node knows was valid
 * once, but may be outdated.
 *
 * <p>A cluster begins with a single member, which decides alone. From the third node on it has three members, and four
 * while one of them is replaced. When a drain leaves fewer than three nodes, the primary dissolves the roster, and is a
 * single member again. A single member passes the catalogue on by forming a pair with its successor, which dissolves
 * it.
 *
 * @param learners nodes that copy the catalogue in order to become members; they confirm no commits
 * @param leaving the id of the member that is being replaced
 */
public record Roster(
        Generation generation,
        long version,
        Term term,
        List<CatalogueMember> members,
        List<CatalogueMember> learners,
        Optional<String> leaving) {
    public static final int SIZE = 3;

    /**
     * A recovery or a restore begins a new generation, which has nothing to do with the logs of the previous one.
     *
     * @param replaces the newest generation that the operator has given up, or 0
     * @param founders the ids of the first voters of Raft; empty while there is a single member
     * @param origin the address of the formerly single member, where an old image of it would start alone
     */
    public record Generation(long number, long replaces, List<String> founders, Optional<String> origin) {
        public Generation {
            founders = List.copyOf(founders);
        }
    }

    /**
     * The time of one primary, and of the election before it.
     *
     * @param number is also the timeline of the primary
     * @param afterResignation whether the previous primary has stopped by itself, so that its lease need not expire
     * @param indispensable the formerly single member, until another one has confirmed all of its commits
     */
    public record Term(
            int number, Optional<String> primary, boolean afterResignation, Optional<String> indispensable) {}

    public Roster {
        members = List.copyOf(members);
        learners = List.copyOf(learners);
        int expected = Math.max(1, generation.founders().size()) + (leaving.isPresent() ? 1 : 0);
        if (members.stream().map(CatalogueMember::id).distinct().count() != expected) {
            throw new IllegalArgumentException("a roster needs " + expected + " members, but has " + members);
        }
    }

    /** Returns the first roster of a generation, for a primary that runs on this timeline. */
    public static Roster single(CatalogueMember member, int timeline, long generation, long replaces) {
        return new Roster(
                new Generation(generation, replaces, List.of(), Optional.empty()),
                1,
                new Term(timeline, Optional.of(member.id()), false, Optional.empty()),
                List.of(member),
                List.of(),
                Optional.empty());
    }

    public boolean hasFailover() {
        return members.size() > 1;
    }

    /** Returns whether this is the last roster of its generation. Its only member begins the next one. */
    public boolean wasDissolved() {
        return generation.replaces() == generation.number();
    }

    boolean isPair() {
        return members.size() == 2;
    }

    public Optional<CatalogueMember> primary() {
        return term.primary().flatMap(this::member);
    }

    public Optional<CatalogueMember> member(String id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    public boolean isPrimary(String id) {
        return term.primary().filter(id::equals).isPresent();
    }

    public boolean isMember(String id) {
        return member(id).isPresent();
    }

    public boolean isLeaving(String id) {
        return leaving.filter(id::equals).isPresent();
    }

    /** Returns whether the primary relies on the confirmations and promises of this node. */
    boolean counts(String id) {
        return isMember(id) && !isLeaving(id);
    }

    /** Returns the members and the learners. */
    public List<CatalogueMember> listed() {
        return Stream.concat(members.stream(), learners.stream()).toList();
    }

    public boolean lists(String id) {
        return listed().stream().anyMatch(member -> member.id().equals(id));
    }

    /** Each commit is on two members, so one of them is among this many. */
    public int neededReports() {
        return members.size() - 1;
    }

    /** Returns whether requests are served after this member has stopped, given the ids of the current standbys. */
    public boolean servesWithout(String id, Collection<String> standbys) {
        Stream<String> others = standbys.stream().filter(other -> !other.equals(id) && !isPrimary(other));
        return isPrimary(id)
                ? hasFailover() && others.filter(this::isMember).count() >= neededReports()
                : others.anyMatch(this::counts);
    }

    /** A catalogue that was created or restored by accident must not displace one that has several members. */
    public boolean supersedes(Roster other) {
        if (generation.number() == other.generation.number()) {
            return version > other.version;
        }
        return generation.number() > other.generation.number()
                && generation.replaces()
                        >= (other.hasFailover() ? other.generation.number() : other.generation.replaces());
    }

    /**
     * Returns whether the single member of this roster stops when it meets the serving primary of the other one. It
     * does if it was recovered by accident or has been replaced. Of two replacements, the one that started first stays.
     */
    boolean givesWayTo(Roster other) {
        Generation rival = other.generation;
        if (rival.number() == generation.number()) {
            return false;
        }
        if (other.hasFailover()) {
            return !supersedes(other);
        }
        return rival.replaces() == generation.replaces()
                ? rival.replaces() > 0 && rival.number() < generation.number()
                : rival.replaces() > generation.replaces();
    }

    Roster withElection(boolean afterResignation) {
        return with(new Term(term.number() + 1, Optional.empty(), afterResignation, term.indispensable()));
    }

    Roster withPrimary(String id) {
        return with(new Term(term.number(), Optional.of(id), false, term.indispensable()));
    }

    Roster withoutIndispensable() {
        return with(new Term(term.number(), term.primary(), false, Optional.empty()));
    }

    private Roster with(Term next) {
        return new Roster(generation, version + 1, next, members, learners, leaving);
    }

    Roster withLearners(List<CatalogueMember> next) {
        return new Roster(generation, version + 1, term, members, next, leaving);
    }

    Roster withMembers(List<CatalogueMember> next, Optional<String> nextLeaving) {
        return new Roster(generation, version + 1, term, next, List.of(), nextLeaving);
    }

    /** The primary has every commit, and no election can follow once Raft has accepted this. */
    Roster dissolved() {
        return new Roster(
                new Generation(generation.number(), generation.number(), List.of(), Optional.empty()),
                version + 1,
                term,
                List.of(primary().orElseThrow()),
                List.of(),
                Optional.empty());
    }

    /** Makes members of the learners. The single member then has to win an election like any other. */
    Roster withFailover() {
        List<String> founders = listed().stream().map(CatalogueMember::id).toList();
        return new Roster(
                new Generation(
                        generation.number(),
                        generation.replaces(),
                        founders,
                        primary().map(CatalogueMember::address)),
                version + 1,
                new Term(term.number() + 1, Optional.empty(), true, term.primary()),
                listed(),
                List.of(),
                Optional.empty());
    }
}
