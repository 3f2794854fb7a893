package dev.anvil.console.object;

import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.model.PointInTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a page shows of a folder.
 *
 * @param filter a part of the names, or a pattern; for deleted files, their beginning
 * @param deleted whether the page shows deleted files instead of the present ones
 * @param fields the further filters of a search
 */
public record FolderQuery(
        Folder folder, String filter, SortOrder order, boolean deleted, Map<SearchField, String> fields) {
    public FolderQuery(Folder folder, String filter, SortOrder order, boolean deleted) {
        this(folder, filter, order, deleted, Map.of());
    }

    /** Returns whether the page also shows matching files of the folders below. */
    public boolean isSearch() {
        return !fields.isEmpty() || (!filter.isEmpty() && !deleted);
    }

    /** Only a search for a plain text also finds folders. */
    public boolean findsOnlyFiles() {
        return !fields.isEmpty() || hasWildcards();
    }

    private boolean hasWildcards() {
        return filter.contains("*") || filter.contains("?");
    }

    boolean spansFolders() {
        return filter.contains("/");
    }

    /** Returns the text as a pattern for names, or for paths if it spans folders. */
    String pattern() {
        String text = filter.replace("\\", "\\\\");
        if (hasWildcards()) {
            return spansFolders() ? "*" + text : text;
        }
        return text.isEmpty() ? "" : "*" + text + "*";
    }

    public FolderQuery withoutFields() {
        return new FolderQuery(folder, filter, order, deleted);
    }

    /** Returns the command that finds the same files. */
    public String findCommand() {
        List<String> words = new ArrayList<>(List.of("anvil", "find", folder.bucket() + "/" + folder.prefix()));
        if (!filter.isEmpty()) {
            words.addAll(List.of("-i", spansFolders() ? "--path" : "--name", pattern()));
        }
        fields.forEach((field, value) -> words.addAll(List.of("--" + field.parameter(), value)));
        if (deleted) {
            words.add("--deleted");
        } else if (folder.isPast()) {
            words.add("--at=" + folder.at());
        }
        return words.stream().map(ShellArgumentQuoter::of).collect(Collectors.joining(" "));
    }

    /** Returns the same search for the whole bucket. */
    public FolderQuery everywhere() {
        return new FolderQuery(new Folder(folder.bucket(), "", folder.at()), filter, order, deleted, fields);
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
        return new FolderQuery(folder, filter, newOrder, deleted, fields);
    }

    /** Returns the query for a request that adds the filter itself. */
    public FolderQuery unfiltered() {
        return new FolderQuery(folder, "", order, deleted, fields);
    }

    /** Returns the query for the deleted files if this one omits them, and the other way round. */
    public FolderQuery opposite() {
        return new FolderQuery(folder, filter, order, !deleted, fields);
    }

    /** Returns the same query for the present. */
    public FolderQuery present() {
        return new FolderQuery(folder.shownAt(null), filter, order, false, fields);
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
        fields.forEach((field, value) -> parameters.put(field.parameter(), value));
        parameters.put("after", after);
        return folder.address(path, parameters);
    }
}
