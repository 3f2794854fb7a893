package dev.anvil.client;

import java.util.List;

/** A page of a listing. The token of the last page is empty. */
public record ObjectEntryPage(List<ObjectEntry> objects, List<String> prefixes, String nextToken) {}
