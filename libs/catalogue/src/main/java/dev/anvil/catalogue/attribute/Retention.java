package dev.anvil.catalogue.attribute;

import java.time.Instant;

/** The time until which a version must not be deleted. */
public record Retention(RetentionMode mode, Instant until) {}
