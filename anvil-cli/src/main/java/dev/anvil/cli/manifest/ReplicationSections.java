package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.text;
import static dev.anvil.cli.manifest.PlainValues.texts;
import static dev.anvil.cli.manifest.PlainValues.withoutUnset;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.cli.manifest.ManifestPlan.Phase;
import dev.anvil.client.Listings;
import dev.anvil.client.Replications;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The replications of a tenant's buckets, and the targets that the tenant can choose. Its own choices stay as they are.
 *
 * @param versioned whether the buckets of the file will have versioning
 */
record ReplicationSections(
        ManifestTenant tenant, ManifestPlan plan, ManifestReferences references, Map<String, Boolean> versioned) {
    private static final String REPLICATIONS = "replications";
    private static final String TARGETS = "replicationTargets";

    static Map<String, Object> export(ManifestTenant tenant) {
        Map<String, Object> sections = new LinkedHashMap<>();
        sections.put(
                REPLICATIONS,
                replications(tenant).stream()
                        .collect(Collectors.groupingBy(
                                Replication::getBucket,
                                TreeMap::new,
                                Collectors.mapping(ReplicationSections::fields, Collectors.toList()))));
        sections.put(TARGETS, targets(tenant));
        return withoutUnset(sections);
    }

    private static List<Replication> replications(ManifestTenant tenant) {
        Set<String> buckets = buckets(tenant);
        return Listings.replications(tenant.server()).stream()
                // Those of other regions have no progress.
                .filter(each -> buckets.contains(each.getBucket())
                        && each.getTargetName().isEmpty()
                        && each.hasProgress())
                .toList();
    }

    private static Set<String> buckets(ManifestTenant tenant) {
        return tenant.exists()
                ? Listings.buckets(tenant.server(), tenant.name(), "").stream()
                        .map(Bucket::getName)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private static Map<String, Map<String, Object>> targets(ManifestTenant tenant) {
        Map<String, Map<String, Object>> targets = new TreeMap<>();
        Listings.replicationTargets(tenant.server()).stream()
                .filter(each -> each.getTenant().equals(tenant.name()))
                .forEach(each -> targets.put(
                        each.getName(),
                        fields(
                                Replications.url(each.getTarget()),
                                each.getTarget().getRegion(),
                                each.getTarget().getAccessKey(),
                                List.of())));
        return targets;
    }

    private static Map<String, Object> fields(Replication stored) {
        return fields(
                Replications.url(stored.getTarget()),
                stored.getTarget().getRegion(),
                stored.getTarget().getAccessKey(),
                stored.getPrefixesList());
    }

    private static Map<String, Object> fields(String url, String region, String accessKey, List<String> prefixes) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("to", url);
        fields.put("region", region);
        fields.put("accessKey", accessKey);
        fields.put(
                "prefixes",
                prefixes.contains("")
                        ? UNSET
                        : prefixes.stream().distinct().sorted().toList());
        return withoutUnset(fields);
    }

    void plan(YamlValue file) {
        file.find(REPLICATIONS).ifPresent(this::planReplications);
        file.find(TARGETS).ifPresent(this::planTargets);
    }

    private void planReplications(YamlValue section) {
        Map<String, Replication> omitted = new LinkedHashMap<>();
        replications(tenant)
                .forEach(each -> omitted.put(subject(each.getBucket(), Replications.url(each.getTarget())), each));
        Set<String> declared = new HashSet<>();
        plan.checkEach(section, (bucket, list) -> {
            for (YamlValue source : list.items()) {
                requireVersioning(bucket, list);
                Map<String, Object> after = read(source, bucket, "prefixes");
                String subject = subject(bucket, text(after, "to"));
                if (!declared.add(subject)) {
                    throw source.problem("the " + subject + " occurs twice");
                }
                Replication before = omitted.remove(subject);
                plan(
                        subject,
                        source,
                        before == null ? null : fields(before),
                        after,
                        Map.of("Bucket", bucket),
                        secret -> tenant.server()
                                .replication()
                                .putReplication(PutReplicationRequest.newBuilder()
                                        .setBucket(bucket)
                                        .setTarget(Replications.target(
                                                bucket,
                                                URI.create(text(after, "to")),
                                                text(after, "region"),
                                                text(after, "accessKey"),
                                                secret))
                                        .addAllPrefixes(texts(after.get("prefixes")))
                                        .build()));
            }
        });
        omitted.forEach((subject, stored) -> {
            // A replication ends only after its successor has started, unless the bucket suspends its versioning.
            Phase phase = versioned.getOrDefault(stored.getBucket(), true) ? Phase.REPLICATIONS : Phase.BUCKETS;
            boolean needsVersioning = !prune(
                    phase,
                    subject,
                    section,
                    () -> tenant.server()
                            .replication()
                            .deleteReplication(DeleteReplicationRequest.newBuilder()
                                    .setBucket(stored.getBucket())
                                    .setTarget(Replications.url(stored.getTarget()))
                                    .build()));
            if (needsVersioning) {
                plan.check(section, () -> requireVersioning(stored.getBucket(), section));
            }
        });
    }

    private void planTargets(YamlValue section) {
        Map<String, Map<String, Object>> omitted = targets(tenant);
        plan.checkEach(section, (name, source) -> {
            Map<String, Object> after = read(source, name, "objectLock");
            boolean locks = source.find("objectLock")
                    .filter(value -> value.oneOf("true", "false").equals("true"))
                    .isPresent();
            plan(
                    tenant.subject("replication target", name),
                    source,
                    omitted.remove(name),
                    after,
                    Map.of("Target", name),
                    secret -> tenant.server()
                            .replication()
                            .putReplicationTarget(TenantReplicationTarget.newBuilder()
                                    .setTenant(tenant.name())
                                    .setName(name)
                                    .setTarget(Replications.target(
                                            name,
                                            URI.create(text(after, "to")),
                                            text(after, "region"),
                                            text(after, "accessKey"),
                                            secret))
                                    .setObjectLock(locks)
                                    .build()));
        });
        omitted.keySet()
                .forEach(name -> prune(
                        Phase.REPLICATIONS,
                        tenant.subject("replication target", name),
                        section,
                        () -> tenant.server()
                                .replication()
                                .deleteReplicationTarget(DeleteReplicationTargetRequest.newBuilder()
                                        .setTenant(tenant.name())
                                        .setName(name)
                                        .build())));
    }

    /** @param selector identifies the stored secret */
    private void plan(
            String subject,
            YamlValue source,
            @Nullable Map<String, Object> before,
            Map<String, Object> after,
            Map<String, String> selector,
            Consumer<String> put) {
        Map<String, String> parameters = new HashMap<>(selector);
        parameters.put("Url", text(map(before), "to"));
        source.find("secret").ifPresent(secret -> parameters.put("SecretAccessKey", references.secret(secret)));
        boolean hasNewSecret = parameters.containsKey("SecretAccessKey")
                && (before == null
                        || !tenant.read("GetReplicationKeyMatch", parameters)
                                .text("Matches")
                                .equals("true"));
        if (plan.compare(subject, before, after, hasNewSecret)) {
            String secret = references.secret(source.required("secret"));
            plan.add(Phase.REPLICATIONS, source, () -> put.accept(secret));
        }
    }

    private boolean prune(Phase phase, String subject, YamlValue section, Runnable delete) {
        boolean prunes = plan.prunes(subject, "");
        if (prunes) {
            plan.delete(subject);
            plan.add(phase, section, delete);
        }
        return prunes;
    }

    private static String subject(String bucket, String url) {
        return "replication of " + bucket + " to " + url;
    }

    private void requireVersioning(String bucket, YamlValue source) {
        Boolean declared = versioned.get(bucket);
        boolean enabled = declared != null
                ? declared
                : "Enabled"
                        .equals(tenant.preview(bucket, Map.of())
                                .getSettingsMap()
                                .get(BucketField.VERSIONING.setting));
        if (!enabled) {
            throw source.problem("a replication needs the bucket " + bucket + " with `versioning: enabled`");
        }
    }

    private Map<String, Object> read(YamlValue source, String name, String furtherField) {
        var _ = plan.read(source, List.of("to", "region", "accessKey", "secret", furtherField), (_, _) -> UNSET);
        return fields(
                url(source.required("to"), name),
                source.find("region").map(YamlValue::text).orElse(RegionName.DEFAULT.value()),
                references.keyId(source.required("accessKey"), plan),
                source.find("prefixes").stream()
                        .flatMap(list -> list.items().stream())
                        .map(YamlValue::text)
                        .toList());
    }

    private static String url(YamlValue value, String defaultBucket) {
        // The message does not quote the address, which may contain a password.
        if (!value.text().matches("https?://[^/@?#\\s]+(/[^/@?#\\s]+)?/?")) {
            throw value.problem("'to' must have the form https://HOST or https://HOST/BUCKET");
        }
        return value.parse(text -> {
            URI url = URI.create(text);
            String bucket = url.getPath().replace("/", "");
            return url.resolve("/") + new BucketName(bucket.isEmpty() ? defaultBucket : bucket).value();
        });
    }
}
