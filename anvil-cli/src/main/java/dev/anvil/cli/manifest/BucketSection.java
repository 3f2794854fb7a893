package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.text;
import static dev.anvil.cli.manifest.PlainValues.withoutUnset;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.ConfigureBucketRequest;
import dev.anvil.admin.v1.ConfigureBucketResponse;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.cli.admin.HistoryLoss;
import dev.anvil.cli.history.BucketHistoryCommand;
import dev.anvil.cli.manifest.ManifestPlan.Phase;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.SnapshotSchedule;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HistoryLimits;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The buckets of a tenant in a manifest. */
record BucketSection(ManifestTenant tenant, ManifestPlan plan, ManifestReferences references, RetentionLimits limits) {
    private static final String HISTORY = "history";
    private static final String SNAPSHOTS = "snapshots";
    private static final List<String> FIELDS = Stream.concat(
                    Stream.of(QuotaField.NAME, HISTORY, SNAPSHOTS),
                    Stream.of(BucketField.values()).map(each -> each.field))
            .toList();

    /** These settings protect data, so a forgotten line does not remove them. */
    private static final Set<String> PROTECTED = Set.of(
            BucketField.VERSIONING.field,
            BucketField.OBJECT_LOCK.field,
            BucketField.ENCRYPTION.field,
            HISTORY,
            SNAPSHOTS);

    static Map<String, Object> export(ManifestTenant tenant, UnaryOperator<Object> portable, Consumer<String> omitted) {
        Map<String, Object> buckets = new LinkedHashMap<>();
        for (Bucket bucket : Listings.buckets(tenant.server(), tenant.name(), "")) {
            ConfigureBucketResponse settings = tenant.preview(bucket.getName(), Map.of());
            settings.getProblemsMap()
                    .values()
                    .forEach(problem -> omitted.accept("bucket " + bucket.getName() + ". " + problem));
            History history = settings.getHistory();
            if (settings.hasHistory() && !history.hasBranch()) {
                Map<String, Object> fields = fields(QuotaProtoConverter.quota(bucket.getQuota()), history, settings);
                if (fields.remove(BucketField.ACL.field, "custom")) {
                    omitted.accept(
                            "the access control list of bucket " + bucket.getName() + ", which is no canned one");
                }
                fields.computeIfPresent(BucketField.POLICY.field, (_, policy) -> portable.apply(policy));
                buckets.put(bucket.getName(), fields);
            }
        }
        return buckets;
    }

    private static Map<String, Object> fields(Quota quota, History history, ConfigureBucketResponse settings) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(QuotaField.NAME, QuotaField.of(quota));
        fields.put(
                HISTORY, history.getDefaultRetention() ? UNSET : format(MessageTimes.duration(history.getRetention())));
        fields.put(SNAPSHOTS, formatSchedules(SnapshotSchedule.of(history)));
        return withDocuments(fields, settings);
    }

    private static Map<String, Object> withDocuments(Map<String, Object> others, ConfigureBucketResponse settings) {
        Map<String, Object> fields = map(others);
        for (BucketField each : BucketField.values()) {
            String document = settings.getSettingsMap().get(each.setting);
            fields.put(each.field, document == null ? UNSET : each.value(document));
        }
        return withoutUnset(fields);
    }

    /** Returns for each bucket of the file whether it will have versioning. */
    Map<String, Boolean> plan(YamlValue section) {
        Map<String, Boolean> versioned = new HashMap<>();
        plan.checkEach(
                section,
                (name, bucket) -> versioned.put(
                        name,
                        text(plan(name, bucket, section), BucketField.VERSIONING.field)
                                .equals("enabled")));
        if (tenant.exists()) {
            for (Bucket bucket : Listings.buckets(tenant.server(), tenant.name(), "")) {
                if (section.find(bucket.getName()).isEmpty()) {
                    var _ = plan.prunes(tenant.subject("bucket", bucket.getName()), "never pruned");
                }
            }
        }
        return versioned;
    }

    private Map<String, Object> plan(String name, YamlValue source, YamlValue section) {
        if (name.contains(PointInTime.SEPARATOR)) {
            throw source.problem("the name of a bucket cannot contain '" + PointInTime.SEPARATOR + "'");
        }
        String subject = tenant.subject("bucket", name);
        Map<String, Object> declared = plan.read(source, FIELDS, this::read);
        if (!text(declared, BucketField.OBJECT_LOCK.field).isEmpty()) {
            declared.putIfAbsent(BucketField.VERSIONING.field, "Enabled");
        }
        ConfigureBucketResponse stored = preview(name, Map.of(), source);
        History history = stored.getHistory();
        Map<String, Object> before = !stored.hasHistory()
                ? null
                : fields(
                        QuotaProtoConverter.quota(tenant.server()
                                .buckets()
                                .getBucket(LookUpBucketRequest.newBuilder()
                                        .setName(name)
                                        .build())
                                .getQuota()),
                        history,
                        stored);
        Map<String, Object> merged = plan.merge(subject, before, declared, PROTECTED::contains);
        Map<String, String> documents = new HashMap<>();
        for (BucketField each : BucketField.values()) {
            if (declared.containsKey(each.field) || !merged.containsKey(each.field)) {
                documents.put(each.setting, text(declared, each.field));
            }
        }
        Map<String, Object> after = withDocuments(merged, preview(name, documents, source));
        if (plan.compare(subject, before, after)) {
            Set<String> changed = ManifestPlan.changedFields(map(before), after);
            changed.stream()
                    .filter(after::containsKey)
                    .forEach(field -> check(field, after, source.at(field), section));
            Stream.of(BucketField.values())
                    .filter(each -> !changed.contains(each.field))
                    .forEach(each -> documents.remove(each.setting));
            if (before != null && changed.contains(QuotaField.NAME)) {
                plan.noteLoss(subject, HistoryLoss.ofBucket(tenant.server(), name, QuotaField.update(after)));
            }
            if (changed.contains(HISTORY)) {
                plan.noteLoss(
                        subject,
                        BucketHistoryCommand.loss(
                                history,
                                Optional.ofNullable(after.get(HISTORY)).map(value -> retention(value.toString()))));
            }
            if (before == null) {
                plan.add(
                        Phase.BUCKETS,
                        source,
                        () -> tenant.server()
                                .buckets()
                                .createBucket(CreateTenantBucketRequest.newBuilder()
                                        .setName(name)
                                        .setTenant(tenant.name())
                                        .build()));
            }
            plan.add(Phase.SETTINGS, source, () -> store(name, documents, after, changed));
        }
        return after;
    }

    private ConfigureBucketResponse preview(String name, Map<String, String> documents, YamlValue source) {
        ConfigureBucketResponse settings = tenant.preview(name, documents);
        settings.getProblemsMap().forEach((setting, problem) -> {
            String field = Stream.of(BucketField.values())
                    .filter(each -> each.setting.equals(setting))
                    .findFirst()
                    .orElseThrow(() -> source.problem("bucket " + name + ": " + problem))
                    .field;
            plan.refuse(source.at(field), field + " of bucket " + name + ": " + problem);
        });
        return settings;
    }

    private Object read(String field, YamlValue value) {
        return switch (field) {
            case QuotaField.NAME -> QuotaField.read(value, plan);
            case HISTORY -> value.is("default") ? UNSET : format(value.parse(BucketSection::retention));
            case SNAPSHOTS ->
                formatSchedules(value.parse(text -> HistoryLimits.requireValidSchedules(schedules(text))));
            default ->
                BucketField.named(field)
                        .orElseThrow()
                        .document(value, policy -> references.policy(policy, tenant.name()));
        };
    }

    /** Checks what depends on other parts of the file, which the gateway does not know yet. */
    private void check(String field, Map<String, Object> bucket, YamlValue source, YamlValue section) {
        Map<String, Object> value = map(bucket.get(field));
        Instant now = Instant.now();
        boolean allowed = true;
        if (field.equals(HISTORY)) {
            allowed = limits.allowsHistory(retention(text(bucket, field)));
        } else if (field.equals(SNAPSHOTS)) {
            allowed = schedules(text(bucket, field)).stream()
                    .allMatch(schedule -> !schedule.locked() || limits.allowsLock(now.plus(schedule.keep()), now));
        } else if (field.equals(BucketField.OBJECT_LOCK.field)) {
            Period lock = Period.parse("P0" + text(value, "Years") + "Y0" + text(value, "Days") + "D");
            allowed = limits.allowsLock(now.atOffset(ZoneOffset.UTC).plus(lock).toInstant(), now);
        } else if (field.equals(BucketField.LOGGING.field)) {
            String target = text(value, "TargetBucket");
            if (section.find(target).isEmpty()
                    && Listings.buckets(tenant.server(), "", target).stream()
                            .noneMatch(each -> each.getName().equals(target))) {
                plan.refuse(source, "the bucket '" + target + "' does not exist");
            }
        }
        if (!allowed) {
            plan.refuse(source, "'" + field + "' exceeds the limits of the tenant (" + limits + ")");
        }
    }

    private void store(String name, Map<String, String> documents, Map<String, Object> after, Set<String> changed) {
        if (changed.contains(QuotaField.NAME)) {
            var _ = tenant.server()
                    .buckets()
                    .updateBucket(UpdateBucketRequest.newBuilder()
                            .setName(name)
                            .setQuota(QuotaField.update(after))
                            .build());
        }
        var request = ConfigureBucketRequest.newBuilder()
                .setTenant(tenant.name())
                .setName(name)
                .putAllSettings(documents);
        PutHistorySettingsRequest.Builder history = request.getHistoryBuilder();
        if (changed.contains(HISTORY) && after.containsKey(HISTORY)) {
            history.setRetention(MessageTimes.message(retention(text(after, HISTORY))));
        } else if (changed.contains(HISTORY)) {
            history.setDefaultRetention(true);
        }
        if (changed.contains(SNAPSHOTS)) {
            history.setSchedules(SnapshotSchedule.message(schedules(text(after, SNAPSHOTS))));
        }
        Map<String, String> problems =
                tenant.server().buckets().configureBucket(request.build()).getProblemsMap();
        if (!problems.isEmpty()) {
            throw new CommandFailure(String.join(" ", problems.values()));
        }
    }

    /** Helm turns {@code off} into {@code false}. */
    private static Duration retention(String text) {
        return text.equals("off") || text.equals("false")
                ? Duration.ZERO
                : HumanDurationFormat.parse(text)
                        .filter(time -> time.compareTo(HistoryLimits.MAX_RETENTION) <= 0)
                        .orElseThrow(() -> new IllegalArgumentException("'" + text
                                + "' is not a duration of at most 10 years: write for example 7d, off or default"));
    }

    private static List<SnapshotSchedule> schedules(String text) {
        return text.isEmpty() || text.equals("false") ? List.of() : SnapshotSchedule.parseAll(text);
    }

    private static String format(Duration retention) {
        return retention.isZero() ? "off" : HumanDurationFormat.format(retention);
    }

    private static String formatSchedules(List<SnapshotSchedule> schedules) {
        return schedules.isEmpty()
                ? UNSET
                : SnapshotSchedule.format(schedules.stream()
                        .sorted(Comparator.comparing(SnapshotSchedule::every))
                        .toList());
    }
}
