package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.background.event.EventTargets;
import dev.anvil.gateway.background.event.NotificationRules;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.protocol.s3.logging.BucketLoggingTarget;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.acl.CannedAcl;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.policy.PublicReadPolicyEditor;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Validates several settings of a bucket together, with the validators of the operations of S3, and stores nothing.
 * Documents have the form of {@code ConfigureBucketRequest}.
 */
@Component
public final class BucketSettingsCheck {
    /** Restrictions precede the settings that they restrict, and versioning precedes object lock. */
    private static final List<BucketSetting> ORDER = List.of(
            BucketSetting.VERSIONING,
            BucketSetting.OBJECT_LOCK,
            BucketSetting.ENCRYPTION,
            BucketSetting.PUBLIC_ACCESS_BLOCK,
            BucketSetting.OWNERSHIP,
            BucketSetting.TAGGING,
            BucketSetting.REQUEST_PAYMENT,
            BucketSetting.LOGGING,
            BucketSetting.NOTIFICATION,
            BucketSetting.POLICY,
            BucketSetting.ACL,
            BucketSetting.CORS,
            BucketSetting.WEBSITE,
            BucketSetting.LIFECYCLE);

    /**
     * @param bucket the bucket with the changes
     * @param changed the settings that differ, in the order in which they must be stored
     * @param problems the reasons for refusals, by the names of the settings
     */
    public record Result(Bucket bucket, List<BucketSetting> changed, Map<String, String> problems) {}

    private final EncryptionValidator encryption;
    private final EventTargets targets;
    private final BucketLookup buckets;

    BucketSettingsCheck(DataKeyFactory dataKeys, EventTargets targets, BucketLookup buckets) {
        this.encryption = new EncryptionValidator(dataKeys);
        this.targets = targets;
        this.buckets = buckets;
    }

    public Result check(Bucket before, Map<String, String> requested) {
        Map<String, String> problems = new HashMap<>();
        requested.keySet().forEach(name -> problems.put(name, "This setting is unknown."));
        Map<String, String> settings = new HashMap<>(before.settings());
        for (BucketSetting setting : ORDER) {
            String name = setting.documentName();
            String document = requested.get(name);
            problems.remove(name);
            if (document != null) {
                attempt(
                        setting,
                        problems,
                        () -> settings.compute(
                                name, (_, _) -> document.isEmpty() ? null : normalize(before, setting, document)));
            }
        }
        Bucket after = new Bucket(
                before.id(),
                before.name(),
                before.tenant(),
                before.tenantName(),
                before.ownerId(),
                before.ownerName(),
                before.region(),
                before.created(),
                settings,
                before.quotas());
        List<BucketSetting> changed = ORDER.stream()
                .filter(setting -> !document(before, setting).equals(document(after, setting)))
                .toList();
        changed.forEach(setting -> attempt(setting, problems, () -> requirePossible(after, setting)));
        return new Result(after, changed, problems);
    }

    /** Returns all settings, without the ids that are valid only in this store. */
    public static Map<String, String> documents(Bucket bucket) {
        Map<String, String> documents = new HashMap<>();
        ORDER.forEach(
                setting -> document(bucket, setting).ifPresent(text -> documents.put(setting.documentName(), text)));
        return documents;
    }

    private static Optional<String> document(Bucket bucket, BucketSetting setting) {
        return switch (setting) {
            case ACL ->
                bucket.setting(setting)
                        .map(AclJsonCodec::parse)
                        .filter(acl -> !acl.isPrivate())
                        .map(BucketSettingsCheck::name);
            case LOGGING ->
                BucketLoggingTarget.of(bucket)
                        .map(rule ->
                                new BucketLoggingTarget(rule.target(), rule.prefix(), rule.format(), Optional.empty()))
                        .map(BucketLoggingTarget::document);
            default -> bucket.setting(setting);
        };
    }

    private static String name(Acl acl) {
        return Arrays.stream(CannedAcl.values())
                .filter(canned ->
                        Set.copyOf(canned.of(acl.owner(), acl.owner()).grants()).equals(Set.copyOf(acl.grants())))
                .map(CannedAcl::headerValue)
                .findFirst()
                .orElse("custom");
    }

    private static void attempt(BucketSetting setting, Map<String, String> problems, Runnable check) {
        try {
            check.run();
        } catch (S3ErrorException e) {
            if (e.code() != S3ErrorCode.NOT_IMPLEMENTED && e.code().status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw e;
            }
            boolean unexplained = e.text().equals(XmlReader.malformed().text());
            problems.put(
                    setting.documentName(), unexplained ? "A field is missing, or has an invalid value." : e.text());
        }
    }

    private String normalize(Bucket bucket, BucketSetting setting, String text) {
        byte[] document = text.getBytes(StandardCharsets.UTF_8);
        require(
                setting == BucketSetting.LIFECYCLE || document.length <= BucketSettingStore.MAX_DOCUMENT_BYTES,
                "The setting is too large.");
        return switch (setting) {
            case ACL -> {
                Grantee.User owner = BucketAccessControl.owner(bucket);
                yield AclJsonCodec.encode(CannedAcl.of(text)
                        .orElseThrow(() -> invalid("'" + text + "' is no canned list, such as private or public-read."))
                        .of(owner, owner));
            }
            case CORS -> new CorsValidator().check(document);
            case ENCRYPTION -> encryption.check(document);
            case LIFECYCLE -> new LifecycleValidator().check(document);
            case LOGGING -> logging(bucket, BucketLoggingTarget.parse(document).orElseThrow(XmlReader::malformed));
            case NOTIFICATION -> XmlWriter.document(NotificationRules.parse(document)::writeTo);
            case OBJECT_LOCK -> BucketObjectLock.parse(document).document();
            case OWNERSHIP -> new OwnershipValidator().check(document);
            case POLICY -> {
                boolean withListing = text.equals("public-list");
                String policy = withListing || text.equals("public-read")
                        ? Objects.requireNonNull(PublicReadPolicyEditor.change(null, bucket.name(), true, withListing))
                        : text;
                var _ = BucketPolicyOperations.parse(policy, bucket);
                yield policy;
            }
            case PUBLIC_ACCESS_BLOCK -> new PublicAccessBlockValidator().check(document);
            case REQUEST_PAYMENT -> oneOf(text, RequesterPaysGate.OWNER, RequesterPaysGate.REQUESTER);
            case TAGGING -> new BucketTagsValidator().check(document);
            case VERSIONING -> oneOf(text, Versioning.ENABLED.document(), Versioning.SUSPENDED.document());
            case WEBSITE -> new WebsiteValidator().check(document);
            case LOCATION, TRANSITION_MINIMUM_SIZE -> throw invalid("This setting cannot be changed.");
        };
    }

    /** An administrator could replace the policy of any target. In a dry run the target may not exist yet. */
    private String logging(Bucket source, BucketLoggingTarget rule) {
        Optional<Bucket> target = buckets.findUncached(rule.target());
        require(target.isEmpty() || target.get().region().equals(source.region()), "The target is in another region.");
        return target.map(rule::withGrantOf).orElse(rule).document();
    }

    private void requirePossible(Bucket bucket, BucketSetting setting) {
        Optional<String> document = document(bucket, setting);
        if (document.isEmpty()) {
            require(setting != BucketSetting.VERSIONING, "Versioning can be suspended, but not removed.");
            require(setting != BucketSetting.OBJECT_LOCK, "Object lock cannot be removed.");
            return;
        }
        BucketAccessControl access = BucketAccessControl.of(bucket);
        switch (setting) {
            case VERSIONING, OBJECT_LOCK ->
                require(
                        bucket.versioning() == Versioning.ENABLED
                                || bucket.setting(BucketSetting.OBJECT_LOCK).isEmpty(),
                        "Object lock requires that versioning is enabled.");
            case ENCRYPTION -> encryption.checkFor(bucket, document.get());
            case OWNERSHIP -> new OwnershipValidator().checkFor(bucket, document.get());
            case NOTIFICATION ->
                targets.requireAll(
                        NotificationRules.parse(document.get().getBytes(StandardCharsets.UTF_8)), bucket.tenantName());
            case POLICY ->
                require(
                        !access.publicAccessBlock().blockPublicPolicy()
                                || !access.policy().isPublic(),
                        "The public access block does not allow a public policy.");
            case ACL -> {
                require(!access.ignoresAcls(), "The ownership BucketOwnerEnforced disables access control lists.");
                require(
                        !access.publicAccessBlock().blockPublicAcls()
                                || !access.acl().isPublic(),
                        "The public access block does not allow a public list.");
            }
            default -> {}
        }
    }

    private static String oneOf(String text, String first, String second) {
        require(text.equals(first) || text.equals(second), "'" + text + "' must be " + first + " or " + second + ".");
        return text;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw invalid(problem);
        }
    }

    private static S3ErrorException invalid(String problem) {
        return new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, problem);
    }
}
