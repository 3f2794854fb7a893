package dev.anvil.console.iam;

import dev.anvil.api.v1.Denial;
import dev.anvil.client.AllowPolicyBuilder;
import dev.anvil.model.ShortPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A policy that would allow a denied request.
 *
 * @param label what it allows, for people
 */
public record SuggestedPolicy(String label, String document) {
    private static final Set<String> LISTINGS =
            Set.of("s3:ListBucket", "s3:ListBucketVersions", "s3:ListBucketMultipartUploads");

    /** These settings give access to the objects of a bucket, send them elsewhere or delete them. */
    private static final Set<String> CONTROLS_OBJECTS = Set.of(
            "s3:PutBucketPolicy",
            "s3:DeleteBucketPolicy",
            "s3:PutBucketAcl",
            "s3:PutBucketPublicAccessBlock",
            "s3:PutReplicationConfiguration",
            "s3:PutLifecycleConfiguration");

    /**
     * Returns what the proposals allow beyond the request that is shown. The client chooses its request, and may do so
     * to mislead.
     */
    static List<String> warnings(Denial denial, boolean ofRole) {
        List<String> warnings = new ArrayList<>();
        if (ofRole) {
            warnings.add("The policy is added to the role, so it applies to all of its sessions.");
        }
        if (CONTROLS_OBJECTS.contains(denial.getAction())) {
            warnings.add("This permission can be used to expose or delete all files of the bucket.");
        }
        return warnings;
    }

    /** Returns the smallest policy, and if there is one, the same for the whole folder. */
    static List<SuggestedPolicy> of(Denial denial) {
        if (!denial.getAllowable()) {
            return List.of();
        }
        List<String> action = List.of(denial.getAction());
        String arn = denial.getResource();
        String path = arn.substring(AllowPolicyBuilder.ARN.length());
        if (path.equals("*")) {
            return List.of(of("In the whole account", new AllowPolicyBuilder().allow(action, arn)));
        }
        if (denial.getResourceIsPrefix()) {
            return List.of(forFolder(action, path));
        }
        AllowPolicyBuilder exact = new AllowPolicyBuilder().allow(action, ShortPolicy.literal(arn));
        if (path.contains("/")) {
            return List.of(of("Only " + path, exact), forFolder(action, folderOf(path)));
        }
        if (!LISTINGS.contains(denial.getAction())) {
            return List.of(of("Only the bucket " + path, exact));
        }
        String prefix = denial.getListedPrefix();
        String folder = folderOf(prefix);
        // A request without the parameter lists the empty prefix.
        exact.ifPrefix(prefix.isEmpty() ? "StringEqualsIfExists" : "StringEquals", ShortPolicy.literal(prefix));
        AllowPolicyBuilder wider = new AllowPolicyBuilder().allow(action, arn);
        if (!folder.isEmpty()) {
            wider.ifPrefix("StringLike", AllowPolicyBuilder.startingWith(folder));
        }
        return List.of(
                of("Only the listing of " + path + "/" + prefix, exact),
                of("All listings in " + path + "/" + folder, wider));
    }

    /** Returns the name for the proposals, of which one is chosen. */
    static String name(Denial denial) {
        return AllowPolicyBuilder.name("allow " + denial.getAction().replace("s3:", "") + " "
                + denial.getResource().replace(AllowPolicyBuilder.ARN, "") + " " + denial.getListedPrefix());
    }

    private static SuggestedPolicy forFolder(List<String> action, String path) {
        return of(
                "Everything in " + path,
                new AllowPolicyBuilder().allow(action, AllowPolicyBuilder.ARN + AllowPolicyBuilder.startingWith(path)));
    }

    private static SuggestedPolicy of(String label, AllowPolicyBuilder policy) {
        return new SuggestedPolicy(label, policy.document());
    }

    private static String folderOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    public String formatted() {
        return PolicyFormatter.format(document);
    }
}
