package dev.anvil.catalogue.listing;

/** Represents the keys that share a prefix up to and including the delimiter. */
public record CommonPrefix(String prefix) implements ListEntry, UploadEntry {}
