package dev.anvil.model;

/** Identifies the requests of the console. Any client can send this value, so it must not grant anything. */
public final class ConsoleUserAgent {
    /** The beginning of the header {@code User-Agent}. */
    public static final String PREFIX = "anvil-console";

    private ConsoleUserAgent() {}
}
