package dev.anvil.gateway.protocol.grpc;

import dev.anvil.api.v1.AllowedFolder;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.CallerConditionKeys;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds the folders that a caller can use although it may not list the buckets or folders above them. The resources in
 * its policies are the candidates, and the {@link Authorizer} decides about each.
 */
record AllowedFolderFinder(
        BucketCatalogue catalogue, Function<BucketName, Optional<Bucket>> buckets, Authorizer authorizer) {
    private static final int MAX_FOLDERS = 100;
    /** Leaves space for a name in a key. */
    private static final int MAX_PREFIX_BYTES = 1_000;

    List<AllowedFolder> find(ApiCaller caller) {
        List<AllowedFolder> found = new ArrayList<>();
        for (String path : candidates(caller).stream().limit(MAX_FOLDERS).toList()) {
            String name = path.substring(0, path.indexOf('/'));
            String prefix = path.substring(name.length() + 1);
            buckets.apply(new BucketName(name))
                    .map(bucket -> folder(caller, bucket, prefix))
                    .filter(folder -> folder.getMayList() || folder.getMayWrite())
                    .filter(folder -> found.stream().noneMatch(outer -> leadsTo(outer, folder)))
                    .ifPresent(found::add);
        }
        return found;
    }

    /** Returns paths such as {@code photos/} and {@code photos/2026/}, each before those below it. */
    private SortedSet<String> candidates(ApiCaller caller) {
        SortedSet<String> paths = new TreeSet<>();
        boolean anyBucket = false;
        for (String start : caller.user()
                .permissions()
                .identityPolicy()
                .allowedResourceStarts(new CallerConditionKeys(caller.user()), 2 * MAX_FOLDERS)) {
            String path = start.startsWith(Resource.ARN) ? start.substring(Resource.ARN.length()) : start;
            int slash = path.indexOf('/');
            String name = slash < 0 ? path : path.substring(0, slash);
            String folder = slash < 0 ? name + "/" : path.substring(0, path.lastIndexOf('/') + 1);
            anyBucket |= name.endsWith("*");
            if (BucketName.isValid(name)
                    && folder.indexOf('\0') < 0
                    && folder.getBytes(StandardCharsets.UTF_8).length <= MAX_PREFIX_BYTES) {
                paths.add(folder);
            }
        }
        if (anyBucket) {
            catalogue
                    .list(caller.user().tenant().id(), "", "", MAX_FOLDERS)
                    .buckets()
                    .forEach(bucket -> paths.add(bucket.name() + "/"));
        }
        return paths;
    }

    private AllowedFolder folder(ApiCaller caller, Bucket bucket, String prefix) {
        Resource newObject = new Resource.OfObject(bucket, new ObjectKey(prefix + "-"));
        return AllowedFolder.newBuilder()
                .setBucketName(bucket.name().value())
                .setPrefix(prefix)
                .setMayList(caller.allows(authorizer, ShortAction.OBJECT_LIST, new Resource.OfPrefix(bucket, prefix)))
                .setMayWrite(caller.allows(authorizer, ShortAction.OBJECT_WRITE, newObject))
                .build();
    }

    /** Returns whether the inner folder can be reached from the outer one, and allows nothing more. */
    private static boolean leadsTo(AllowedFolder outer, AllowedFolder inner) {
        return outer.getMayList()
                && (outer.getMayWrite() || !inner.getMayWrite())
                && outer.getBucketName().equals(inner.getBucketName())
                && inner.getPrefix().startsWith(outer.getPrefix());
    }
}
