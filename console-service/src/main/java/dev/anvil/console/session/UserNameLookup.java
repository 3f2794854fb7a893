package dev.anvil.console.session;

/** Asks a gateway which user a session belongs to. */
public interface UserNameLookup {

    /** Returns the tenant and the name, which are the same for all access keys and sessions of a user. */
    String qualifiedName(ConsoleSession session);
}
