package dev.anvil.client.history;

import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a new branch.
 *
 * @param at the point in time with which it begins; empty for the present
 * @param expiresAfter null if the branch stays until it is deleted
 * @param quotaBytes the limit for the objects that are written to the branch
 * @param credentials whether to create credentials for this branch alone, which needs an expiry
 */
public record BranchOptions(String at, @Nullable Duration expiresAfter, OptionalLong quotaBytes, boolean credentials) {}
