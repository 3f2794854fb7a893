package dev.anvil.cli.manifest;

import dev.anvil.admin.v1.ConfigureBucketRequest;
import dev.anvil.admin.v1.ConfigureBucketResponse;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.client.AdminClient;
import dev.anvil.client.IamCalls;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.model.CommandFailure;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tenant that is read or changed.
 *
 * @param stored null if the tenant is still to be created
 * @param isOwn whether the caller belongs to it
 */
record ManifestTenant(
        AdminClient server,
        String name,
        String accountId,
        @Nullable Tenant stored,
        boolean isOwn) {
    boolean exists() {
        return stored != null;
    }

    /** Returns how reports name a part of this tenant. */
    String subject(String kind, String part) {
        return kind + " " + (isOwn ? "" : name + "/") + part;
    }

    XmlResponseElement read(String action, Map<String, String> parameters) {
        return read(action, parameters, "");
    }

    XmlResponseElement read(String action, Map<String, String> parameters, String confirmation) {
        var request = IamBatchRequest.newBuilder().setTenant(name).setConfirmation(confirmation);
        request.addActionsBuilder().setName(action).putAllParameters(parameters);
        IamBatchResponse response = server.iam().callIamBatch(request.build());
        if (response.getResultsCount() == 0) {
            throw new CommandFailure(response.getErrorMessage());
        }
        return IamCalls.parse("<Result>" + response.getResults(0) + "</Result>");
    }

    /** Returns all pages of a list of IAM. */
    List<XmlResponseElement> pages(String action) {
        return IamCalls.pages(Map.of(), parameters -> read(action, parameters)).toList();
    }

    /** Returns the settings that a bucket would have with these documents. The bucket need not exist. */
    ConfigureBucketResponse preview(String bucket, Map<String, String> documents) {
        return server.buckets()
                .configureBucket(ConfigureBucketRequest.newBuilder()
                        .setTenant(name)
                        .setName(bucket)
                        .putAllSettings(documents)
                        .setDryRun(true)
                        .build());
    }
}
