package dev.anvil.postgres.member.rpc;

import dev.anvil.failover.Roster;

/**
 * What a new node needs to use the catalogue.
 *
 * @param fromMember whether the answering node is one of the members
 * @param admitted whether PostgreSQL has connections left for a metadata service on the new node
 */
public record Enrolment(Roster roster, String password, boolean fromMember, boolean admitted) {
    @Override
    public String toString() {
        return "Enrolment[" + roster + "]";
    }
}
