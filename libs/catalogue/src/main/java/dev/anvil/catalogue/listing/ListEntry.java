package dev.anvil.catalogue.listing;

/** An entry of a listing: a version, or a common prefix. */
public sealed interface ListEntry permits ObjectSummary, CommonPrefix {}
