package dev.anvil.storage.engine;

/**
 * How far the opening of a drive has come.
 *
 * @param rebuilding whether the index is being rebuilt, and not only brought up to date
 */
public record LoadProgress(boolean rebuilding, int percent) {}
