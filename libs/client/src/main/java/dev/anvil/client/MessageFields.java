package dev.anvil.client;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ReplicationProgress;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.Usage;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.api.v1.ObjectSummary;
import dev.anvil.api.v1.ObjectVersionSummary;
import dev.anvil.status.EnumWords;
import dev.anvil.status.QuotaProtoConverter;
import dev.anvil.status.TaskMessages;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a message as {@code --json} prints them. Unlike in the JSON of protobuf, 64-bit numbers are numbers,
 * times and durations follow ISO 8601, constants are the words of the commands, and absent fields are null.
 */
public final class MessageFields {
    private static final String MILLIS = "Millis";

    private MessageFields() {}

    /** Returns a map to which more can be added. A new message needs no case here: these keep what scripts rely on. */
    public static Map<String, @Nullable Object> of(Message message) {
        Map<String, @Nullable Object> fields = declared(message);
        switch (message) {
            case User _ -> {
                rename(fields, "tenantName", "tenant");
                rename(fields, "adminRole", "role");
                remove(fields, "userId");
            }
            case UserWithSecret key -> {
                fields.putAll(of(key.getUser()));
                fields.keySet().retainAll(Set.of("tenant", "name", "clientId", "clientSecret"));
            }
            case AuditEntry _ -> rename(fields, "auditId", "id");
            case Bucket _ -> {
                rename(fields, "tenantName", "tenant");
                remove(fields, "bucketId", "tenantId", "ownerName", "ownerCanonicalId", "tenantRetentionLimits");
            }
            case BucketChange _ -> rename(fields, "changeId", "id");
            case ObjectInfo _ -> {
                rename(fields, "contentLength", "size");
                rename(fields, "userMetadata", "metadata");
            }
            case ObjectSummary object -> fields.putAll(of(ObjectServiceClient.info(object)));
            case ObjectVersionSummary version -> {
                remove(fields, "object");
                fields.putAll(declared(version.getObject()));
            }
            case RebalancingStatus status -> {
                long started = status.getStartedMillis();
                fields.put("started", started == 0 ? "" : Instant.ofEpochSecond(started / 1_000));
                fields.put("remainingSeconds", status.getRemainingSeconds());
            }
            case Replication replication -> {
                ReplicationTarget target = replication.getTarget();
                fields.put("target", Replications.url(target));
                fields.put("targetRegion", target.getRegion());
                fields.put("accessKey", target.getAccessKey());
                fields.put("sameVersionIds", target.getSameVersionIds());
            }
            case ReplicationProgress _ -> {
                rename(fields, "pending", "pendingVersions");
                rename(fields, "oldest", "oldestPending");
                rename(fields, "failed", "failedVersions");
            }
            case SweepState sweep -> {
                fields.put("halted", sweep.getHalted());
                fields.put("since", sweep.getHalted() ? Instant.ofEpochMilli(sweep.getHaltedMillis()) : "");
            }
            case Task task -> {
                remove(fields, "fence");
                fields.put("priority", TaskMessages.typeOf(task).priority());
            }
            case Tenant tenant ->
                fields.put("retentionLimits", QuotaProtoConverter.limits(tenant.getRetentionLimits()));
            case TenantReplicationTarget offered -> {
                remove(fields, "target", "objectLock");
                fields.put("url", Replications.url(offered.getTarget()));
                fields.put("region", offered.getTarget().getRegion());
                fields.put("accessKey", offered.getTarget().getAccessKey());
            }
            case Usage usage -> fields.put("bytesForQuota", QuotaProtoConverter.usedBytes(usage));
            default -> {}
        }
        return fields;
    }

    private static Map<String, @Nullable Object> declared(Message message) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String name = field.getJsonName();
            Object value = message.getField(field);
            if (name.endsWith(MILLIS) && value instanceof Long millis) {
                fields.put(name.replace(MILLIS, ""), millis == 0 ? null : Instant.ofEpochMilli(millis));
            } else if (field.isMapField()) {
                Map<String, Object> sorted = new TreeMap<>();
                for (Object item : (List<?>) value) {
                    MapEntry<?, ?> entry = (MapEntry<?, ?>) item;
                    sorted.put(entry.getKey().toString(), plain(entry.getValue()));
                }
                fields.put(name, sorted);
            } else {
                fields.put(name, field.hasPresence() && !message.hasField(field) ? null : plain(value));
            }
        }
        return fields;
    }

    private static Object plain(Object value) {
        return switch (value) {
            case List<?> items -> items.stream().map(MessageFields::plain).toList();
            case Timestamp time -> MessageTimes.instant(time);
            case com.google.protobuf.Duration duration -> MessageTimes.duration(duration);
            case EnumValueDescriptor constant -> EnumWords.of(constant.getType().getName(), constant.getName());
            default -> value;
        };
    }

    private static void rename(Map<String, @Nullable Object> fields, String name, String printed) {
        fields.put(printed, fields.remove(name));
    }

    private static void remove(Map<String, @Nullable Object> fields, String... names) {
        fields.keySet().removeAll(Set.of(names));
    }
}
