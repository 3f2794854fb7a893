package dev.anvil.console.object;

import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.model.PointInTime;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a page shows of a folder.
 *
 * @param filter a part of the names; for deleted files, their beginning
 * @param deleted whether the page shows deleted files instead of the present ones
 */
public record FolderQuery(Folder folder, String filter, SortOrder order, boolean deleted) {
    /** Returns whether the page also shows matching files of the folders below. */
    public boolean isSearch() {
        return !filter.isEmpty() && !deleted;
    }

    /** Returns the same search for the whole bucket. */
    public FolderQuery everywhere() {
        return new FolderQuery(new Folder(folder.bucket(), "", folder.at()), filter, order, deleted);
    }

    /** Returns the address of the page of an object, whose arrows keep this order. */
    public String objectPage(String key) {
        return folder.objectPage(key) + (order == SortOrder.NAME ? "" : "&order=" + order);
    }

    /** Returns the same query for another folder. */
    public FolderQuery in(String prefix) {
        return new FolderQuery(new Folder(folder.bucket(), prefix, folder.at()), "", order, deleted);
    }

    public FolderQuery by(SortOrder newOrder) {
        return new FolderQuery(folder, filter, newOrder, deleted);
    }

    /** Returns the query for a request that adds the filter itself. */
    public FolderQuery unfiltered() {
        return new FolderQuery(folder, "", order, deleted);
    }

    /** Returns the query for the deleted files if this one omits them, and the other way round. */
    public FolderQuery opposite() {
        return new FolderQuery(folder, filter, order, !deleted);
    }

    /** Returns the same query for the present. */
    public FolderQuery present() {
        return new FolderQuery(folder.shownAt(null), filter, order, false);
    }

    /** Returns the command of the AWS CLI that lists the same entries. */
    public String command(String endpoint) {
        String bucket = folder.bucket() + (folder.isPast() ? PointInTime.SEPARATOR + folder.at() : "");
        String list = deleted
                ? "aws s3api list-object-versions --query 'DeleteMarkers[?IsLatest]' --bucket "
                        + ShellArgumentQuoter.of(bucket) + " --prefix=" + ShellArgumentQuoter.of(folder.prefix())
                : "aws s3 ls " + ShellArgumentQuoter.of("s3://" + bucket + "/" + folder.prefix());
        return list + " --endpoint-url " + endpoint;
    }

    /** Returns the command that lists the deleted files in the history. */
    public String undeleteCommand() {
        return "anvil undelete --recursive --dry-run "
                + ShellArgumentQuoter.of(folder.bucket() + "/" + folder.prefix());
    }

    /** Returns the address of the page. */
    public String page() {
        return address("/buckets/{bucket}", "");
    }

    /**
     * Returns the address of the rows alone.
     *
     * @param after the last row that the page has, as {@link FolderListing#next} returns it
     */
    public String rows(String after) {
        return address("/buckets/{bucket}/rows", after);
    }

    private String address(String path, String after) {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("prefix", folder.prefix());
        parameters.put("filter", filter);
        parameters.put("order", order == SortOrder.NAME ? "" : order.name());
        parameters.put("deleted", deleted ? "true" : "");
        parameters.put("after", after);
        return folder.address(path, parameters);
    }
}
