package dev.anvil.metadata.user;

import dev.anvil.metadata.identity.ClientSecret;

/** A user with its secret, which is returned only on creation. */
public record CreatedUser(User user, ClientSecret secret) {}
