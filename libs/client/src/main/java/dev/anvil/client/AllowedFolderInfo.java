package dev.anvil.client;

/**
 * A folder that the policies of the caller name.
 *
 * @param prefix empty for the whole bucket; otherwise it ends with a slash
 */
public record AllowedFolderInfo(String bucket, String prefix, boolean mayList, boolean mayWrite) {}
