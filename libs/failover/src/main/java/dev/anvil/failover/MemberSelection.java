package dev.anvil.failover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The primary's choice of the members. It replaces one at a time, in three versions of the roster:
 *
 * <ol>
 *   <li>The new node is a learner, and copies the catalogue.
 *   <li>It is the fourth member, so an election needs three reports. The old member is leaving, and no longer counts.
 *   <li>When a remaining member has all commits that the old one may have confirmed, the old one is removed.
 * </ol>
 *
 * <p>The number of members falls only if the operator drains one and fewer than three nodes remain, running or not.
 *
 * @param machines by their addresses
 */
record MemberSelection(
        CatalogueMember self, Roster roster, PrimaryTerm term, Contacts contacts, Map<String, MemberMachine> machines) {
    /** Longer than a restart of a machine, because a replacement copies the whole catalogue. */
    static final long REPLACE_MILLIS = 10 * 60_000;

    private static final long GIVE_UP_LEARNER_MILLIS = 60_000;

    /** How long a drained primary waits for another drained member, without which it cannot hand over. */
    private static final long GIVE_UP_HANDOVER_MILLIS = 15_000;

    /** Returns the next version of the roster, if one is due. */
    Optional<Roster> next() {
        List<CatalogueMember> announced =
                roster.members().stream().map(this::asAnnounced).toList();
        if (!announced.equals(roster.members())) {
            return Optional.of(roster.withMembers(announced, roster.leaving()));
        }
        if (roster.leaving().isPresent()) {
            return completeReplacement(roster.member(roster.leaving().get()).orElseThrow());
        }
        List<CatalogueMember> learners = wantedLearners();
        if (!learners.equals(roster.learners())) {
            return Optional.of(roster.withLearners(learners));
        }
        if (mustDissolve() && mayDissolveHere()) {
            return Optional.of(roster.dissolved());
        }
        if (learners.isEmpty() || !learners.stream().allMatch(this::isReady)) {
            return Optional.empty();
        }
        return Optional.of(
                roster.hasFailover()
                        ? roster.withMembers(roster.listed(), unwanted().map(CatalogueMember::id))
                        : roster.withFailover());
    }

    boolean changesMembers() {
        return roster.leaving().isPresent() || !wantedLearners().isEmpty() || mustDissolve();
    }

    /** Returns whether another member has to dissolve the roster, because this one will not stay. */
    boolean prefersAnotherPrimary() {
        return isRetiring(self) && hasSuccessor() && mustDissolve();
    }

    /** A primary that will not stay, but cannot hand over, passes the catalogue on as a single member. */
    private boolean mayDissolveHere() {
        return !isRetiring(self)
                || !hasStayingMember()
                || (hasSuccessor() && roster.members().stream().anyMatch(this::blocksHandover));
    }

    private boolean blocksHandover(CatalogueMember member) {
        return !isSelf(member)
                && isRetiring(member)
                && !term.current().contains(member.id())
                && hasFailedFor(member, GIVE_UP_HANDOVER_MILLIS);
    }

    private boolean hasSuccessor() {
        return roster.members().stream()
                .filter(member -> !isRetiring(member))
                .flatMap(member -> contacts.recent(member.id()).stream())
                .anyMatch(status -> status.failure().isEmpty());
    }

    private boolean mustDissolve() {
        if (roster.isPair()) {
            return machines.containsKey(self.address());
        }
        return roster.hasFailover()
                && roster.leaving().isEmpty()
                && shrinks()
                && hasStayingMember()
                && wantedLearners().isEmpty();
    }

    private boolean hasStayingMember() {
        return !roster.members().stream().allMatch(this::isRetiring);
    }

    private boolean shrinks() {
        return roster.members().stream().anyMatch(member -> machine(member).drained())
                && roster.members().stream().allMatch(member -> machines.containsKey(member.address()))
                && machines.values().stream()
                                .filter(machine -> !machine.retiring())
                                .count()
                        < Roster.SIZE;
    }

    private CatalogueMember asAnnounced(CatalogueMember member) {
        return isSelf(member) ? self : contacts.asAnnounced(member);
    }

    private Optional<Roster> completeReplacement(CatalogueMember leaving) {
        Optional<CatalogueMember> gone =
                roster.members().stream().filter(this::isGone).findFirst();
        if (gone.isPresent() && !isGone(leaving)) {
            return Optional.of(roster.withMembers(roster.members(), gone.map(CatalogueMember::id)));
        }
        return !isSelf(leaving) && term.hasPassedBarrier(roster)
                ? Optional.of(roster.withMembers(membersExcept(leaving), Optional.empty()))
                : Optional.empty();
    }

    /** Returns as many learners as are needed for three members, the successor of a single one, or none. */
    private List<CatalogueMember> wantedLearners() {
        if (roster.isPair()) {
            return List.of();
        }
        List<CatalogueMember> staying =
                roster.hasFailover() ? unwanted().map(this::membersExcept).orElse(roster.members()) : roster.members();
        List<CatalogueMember> chosen = new ArrayList<>(staying);
        while (chosen.size() < Roster.SIZE) {
            Optional<CatalogueMember> best = candidates()
                    .filter(candidate -> !chosen.contains(candidate))
                    .min(Comparator.comparing(candidate -> sharesZone(candidate, chosen)));
            if (best.isEmpty()) {
                return !roster.hasFailover() && shrinks() ? chosen.subList(1, chosen.size()) : List.of();
            }
            chosen.add(best.get());
        }
        return chosen.subList(staying.size(), Roster.SIZE);
    }

    /** The present learners come first, so that they are preferred among equals. */
    private Stream<CatalogueMember> candidates() {
        Stream<CatalogueMember> learners =
                roster.learners().stream().filter(learner -> !hasFailedFor(learner, GIVE_UP_LEARNER_MILLIS));
        Stream<CatalogueMember> others = contacts.recent().stream()
                .filter(status -> status.failure().isEmpty()
                        && !roster.lists(status.sender().id()))
                .map(MemberStatus::sender)
                .filter(node -> machines.containsKey(node.address()));
        return Stream.concat(learners, others).filter(node -> !isRetiring(node));
    }

    /** Returns the member whose replacement is most urgent. */
    private Optional<CatalogueMember> unwanted() {
        return Stream.<Predicate<CatalogueMember>>of(this::isGone, this::isRetiring, this::blocksAnotherZone)
                .flatMap(reason -> roster.members().stream().filter(reason))
                .findFirst();
    }

    private boolean blocksAnotherZone(CatalogueMember member) {
        return !isSelf(member)
                && roster.members().stream().allMatch(any -> machines.containsKey(any.address()))
                && sharesZone(member, membersExcept(member))
                && candidates().anyMatch(candidate -> !sharesZone(candidate, roster.members()));
    }

    private boolean isGone(CatalogueMember member) {
        return !isSelf(member) && hasFailedFor(member, REPLACE_MILLIS);
    }

    /** A node that has returned with another id will never use the old one again. */
    private boolean hasFailedFor(CatalogueMember node, long millis) {
        return Math.min(term.age(), contacts.sinceHealthy(node.id())) > millis
                || (contacts.recent(node.id()).isEmpty()
                        && contacts.recent().stream()
                                .anyMatch(status -> status.sender().address().equals(node.address())));
    }

    /** A learner that knows the present roster cannot be about to leave because of an earlier one. */
    private boolean isReady(CatalogueMember learner) {
        return term.current().contains(learner.id())
                && contacts.recent(learner.id())
                        .filter(status -> status.roster().equals(roster) && status.phase() == ServerPhase.FOLLOWING)
                        .isPresent();
    }

    private boolean isRetiring(CatalogueMember node) {
        return machine(node).retiring();
    }

    private boolean sharesZone(CatalogueMember node, List<CatalogueMember> others) {
        return others.stream()
                .anyMatch(other -> machine(other).zone().equals(machine(node).zone()));
    }

    private MemberMachine machine(CatalogueMember node) {
        return machines.getOrDefault(node.address(), new MemberMachine("", false, false));
    }

    private List<CatalogueMember> membersExcept(CatalogueMember excluded) {
        return roster.members().stream()
                .filter(member -> !member.equals(excluded))
                .toList();
    }

    private boolean isSelf(CatalogueMember member) {
        return member.id().equals(self.id());
    }
}
