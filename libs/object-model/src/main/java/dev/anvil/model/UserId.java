package dev.anvil.model;

import java.util.UUID;

/** Identifies a user: a person or a program with credentials that acts for a tenant. */
public record UserId(UUID value) {
    public static UserId create() {
        return new UserId(UUID.randomUUID());
    }

    public static UserId parse(String text) {
        return new UserId(UUID.fromString(text));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
