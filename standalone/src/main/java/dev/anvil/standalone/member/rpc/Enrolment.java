package dev.anvil.standalone.member.rpc;

import dev.anvil.failover.Roster;

/** What a new node needs to use the catalogue. */
public record Enrolment(Roster roster, String password) {
    @Override
    public String toString() {
        return "Enrolment[" + roster + "]";
    }
}
