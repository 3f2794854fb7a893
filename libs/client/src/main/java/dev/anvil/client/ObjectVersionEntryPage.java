package dev.anvil.client;

import java.util.List;

/** A page of a listing of versions, with the markers of the next one. */
public record ObjectVersionEntryPage(
        List<ObjectVersionEntry> versions,
        List<String> prefixes,
        boolean more,
        String keyMarker,
        String versionMarker) {}
