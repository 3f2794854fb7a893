package dev.anvil.gateway.admin;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.ConfigureBucketRequest;
import dev.anvil.admin.v1.ConfigureBucketResponse;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.gateway.protocol.s3.bucket.BucketSettingsCheck;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The two calls with which {@code anvil apply} validates and makes its changes. Only super-admins reach them. */
@Component
final class ManifestAdministration {
    private static final int MAX_ACTIONS = 20_000;
    private static final String EXPORT = "ExportAccessKey";
    private static final String WHOLE_BUCKET = "";

    private final AdminBackendClients backends;
    private final BucketCatalogue buckets;
    private final BucketSettingsCheck settings;
    private final InvalidationListeners listeners;
    private final LockedDataGuard lockedData;
    private final RegionName region;
    private final InstantSource clock;

    ManifestAdministration(
            AdminBackendClients backends,
            BucketCatalogue buckets,
            BucketSettingsCheck settings,
            InvalidationListeners listeners,
            LockedDataGuard lockedData,
            RegionName region,
            InstantSource clock) {
        this.backends = backends;
        this.buckets = buckets;
        this.settings = settings;
        this.listeners = listeners;
        this.lockedData = lockedData;
        this.region = region;
        this.clock = clock;
    }

    IamBatchResponse callIamBatch(IamBatchRequest request) {
        if (request.getActionsCount() > MAX_ACTIONS) {
            throw ServiceFailure.invalid("at most " + MAX_ACTIONS + " changes are possible at once: split the file");
        }
        List<String> names = request.getActionsList().stream()
                .map(IamBatchRequest.Action::getName)
                .toList();
        // A dry run would also roll back the entries in the audit log.
        if (names.contains(EXPORT)
                && (request.getDryRun() || !lockedData.accepts(request.getConfirmation(), LossConfirmation.EXPORT))) {
            throw ServiceFailure.invalid("an access key is not sufficient to export secrets: run the command on a node"
                    + " with --data DIR, or with the right ANVIL_CLUSTER_SECRET in the environment");
        }
        for (int i = 0; i < names.size(); i++) {
            try {
                validatePolicies(request.getActions(i));
            } catch (MalformedPolicyException e) {
                return IamBatchResponse.newBuilder()
                        .setRefused(i)
                        .setErrorMessage(e.explanation())
                        .build();
            }
        }
        ApiCaller caller = ApiCaller.current();
        IamBatchResponse response = backends.identities()
                .callIamBatch(request.toBuilder()
                        .setUserId(caller.user().userId())
                        .setCaller(caller.description())
                        .build());
        if (!request.getDryRun() && names.stream().anyMatch(AdministratorIamExecutor::isChange)) {
            listeners.everythingChanged();
        }
        return response;
    }

    private static void validatePolicies(IamBatchRequest.Action action) throws MalformedPolicyException {
        String trust = action.getParametersOrDefault("AssumeRolePolicyDocument", "");
        if (!trust.isEmpty()) {
            Policy _ = Policy.ofTrust(trust);
        }
        String document = action.getParametersOrDefault("PolicyDocument", "");
        if (!document.isEmpty()) {
            Policy _ = action.getName().equals("UpdateAssumeRolePolicy")
                    ? Policy.ofTrust(document)
                    : Policy.ofIdentity("", document);
        }
    }

    ConfigureBucketResponse configureBucket(ConfigureBucketRequest request) {
        BucketName name = read(request.getName(), BucketName::new);
        Optional<Bucket> existing = buckets.find(name);
        ConfigureBucketResponse.Builder response = ConfigureBucketResponse.newBuilder();
        Optional<String> refusal = existing.flatMap(bucket -> refusal(bucket, request.getTenant()));
        if (refusal.isPresent()) {
            return response.putProblems(WHOLE_BUCKET, refusal.get()).build();
        } else if (existing.isEmpty() && !request.getDryRun()) {
            return response.putProblems(WHOLE_BUCKET, "The bucket does not exist.")
                    .build();
        }
        BucketSettingsCheck.Result checked =
                settings.check(existing.orElseGet(() -> planned(name, request.getTenant())), request.getSettingsMap());
        Bucket bucket = checked.bucket();
        response.putAllSettings(BucketSettingsCheck.documents(bucket)).putAllProblems(checked.problems());
        if (existing.isEmpty() || !checked.problems().isEmpty()) {
            return response.build();
        }
        String tenant = bucket.tenant().toString();
        if (request.getDryRun()) {
            // The bucket may have been deleted in the meantime.
            CatalogueCallExecutor.find(() -> backends.history()
                            .getHistory(GetHistoryRequest.newBuilder()
                                    .setBucket(name.value())
                                    .setTenantId(tenant)
                                    .build()))
                    .ifPresent(response::setHistory);
        } else {
            store(bucket, checked.changed());
            response.setHistory(backends.history()
                    .putHistorySettings(request.getHistory().toBuilder()
                            .setBucket(name.value())
                            .setTenantId(tenant)
                            .build()));
        }
        return response.build();
    }

    private Optional<String> refusal(Bucket bucket, String tenant) {
        if (!bucket.tenantName().equals(tenant)) {
            return Optional.of("The bucket belongs to the tenant " + bucket.tenantName() + ".");
        }
        return bucket.region().equals(region)
                ? Optional.empty()
                : Optional.of("The bucket is in the region " + bucket.region() + ": use a gateway there.");
    }

    /** Returns a bucket that stands for one that is not created yet. */
    private Bucket planned(BucketName name, String tenant) {
        return new Bucket(
                BucketId.create(),
                name,
                TenantId.create(),
                tenant,
                tenant,
                tenant,
                region,
                clock.instant(),
                Map.of(),
                Bucket.Quotas.NONE);
    }

    private void store(Bucket bucket, List<BucketSetting> changed) {
        if (changed.contains(BucketSetting.OBJECT_LOCK)) {
            // Refuses a default that exceeds the limit of the tenant.
            var _ = BucketObjectLock.require(bucket).retention(bucket, clock.instant());
        }
        String caller = ApiCaller.current().description();
        try {
            for (BucketSetting setting : changed) {
                buckets.putSetting(
                        bucket.name(),
                        bucket.tenant(),
                        setting,
                        bucket.setting(setting).orElse(null),
                        caller);
            }
        } finally {
            listeners.bucketChanged(bucket.name());
        }
    }
}
