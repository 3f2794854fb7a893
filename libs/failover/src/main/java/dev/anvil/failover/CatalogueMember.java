package dev.anvil.failover;

import java.util.regex.Pattern;

/**
 * A node that has, or could have, a server of the catalogue.
 *
 * @param id is random, and is replaced when the node loses or gives up its membership, so that no vote is cast twice
 * @param address at which other nodes reach this one
 * @param name of the node, for people
 */
public record CatalogueMember(String id, String address, String name) {
    private static final Pattern ID = Pattern.compile("[0-9a-z]{1,32}");

    public CatalogueMember {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("invalid id of a member: " + id);
        }
    }
}
