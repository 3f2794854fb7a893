package dev.anvil.console.object;

import dev.anvil.model.PointInTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * A folder of a bucket: the keys that begin with a prefix.
 *
 * @param prefix empty for the bucket itself, otherwise it ends with a slash
 * @param at the point in time at which the folder is shown, or null for the present
 */
public record Folder(String bucket, String prefix, @Nullable PointInTime at) {
    /** A breadcrumb: the name and the prefix of this folder or of one that contains it. */
    public record Crumb(String name, String prefix) {}

    public Folder {
        if (!prefix.isEmpty() && !prefix.endsWith("/")) {
            prefix = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        }
    }

    public Folder(String bucket, String prefix) {
        this(bucket, prefix, null);
    }

    /** Returns the folder that contains a key. */
    static Folder of(String bucket, String key) {
        return new Folder(bucket, key.substring(0, key.lastIndexOf('/', key.length() - 2) + 1));
    }

    /** Returns the same folder at another point in time, or with null in the present. */
    public Folder shownAt(@Nullable PointInTime point) {
        return new Folder(bucket, prefix, point);
    }

    public boolean isPast() {
        return at != null;
    }

    /** Returns the address of a folder of this bucket at the same point in time. */
    public String page(String otherPrefix) {
        return address("/buckets/{bucket}", Map.of("prefix", otherPrefix));
    }

    /** Returns the address of the page of an object at the same point in time. */
    public String objectPage(String key) {
        return address("/buckets/{bucket}/object", Map.of("key", key));
    }

    /** Returns an address with this bucket, this point in time, and the parameters that are not empty. */
    String address(String path, Map<String, String> parameters) {
        Map<String, String> values = new LinkedHashMap<>(parameters);
        values.put("at", at == null ? "" : at.toString());
        values.values().removeIf(String::isEmpty);
        UriComponentsBuilder address = UriComponentsBuilder.fromPath(path);
        values.keySet().forEach(name -> address.queryParam(name, "{" + name + "}"));
        values.put("bucket", bucket);
        return address.encode().buildAndExpand(values).toUriString();
    }

    public List<Crumb> crumbs() {
        List<Crumb> crumbs = new ArrayList<>();
        crumbs.add(new Crumb(bucket, ""));
        for (int start = 0, end = prefix.indexOf('/'); end >= 0; start = end + 1, end = prefix.indexOf('/', start)) {
            crumbs.add(new Crumb(displayName(prefix.substring(start, end)), prefix.substring(0, end + 1)));
        }
        return crumbs;
    }

    /** Returns whether a key is selected with everything that begins with it. The empty one is the whole bucket. */
    static boolean isPrefix(String selected) {
        return selected.isEmpty() || selected.endsWith("/");
    }

    /** Returns the last part of a key. */
    static String nameOf(String key) {
        String bare = key.endsWith("/") ? key.substring(0, key.length() - 1) : key;
        return displayName(bare.substring(bare.lastIndexOf('/') + 1));
    }

    private static String displayName(String name) {
        return name.isEmpty() ? "(no name)" : name;
    }
}
