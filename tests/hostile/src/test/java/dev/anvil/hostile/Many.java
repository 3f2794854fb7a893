package dev.anvil.hostile;

/** Numbers above the limits of a gateway with default settings. */
final class Many {
    static final int REQUESTS = 120;

    /** Half of the permits for requests, so that one user does not compete with itself. */
    static final int REQUESTS_OF_ONE_USER = 40;

    static final int CONNECTIONS = 400;

    private Many() {}
}
