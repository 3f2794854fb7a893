package dev.anvil.console.page;

import com.google.protobuf.Timestamp;
import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.Quota;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.Usage;
import dev.anvil.api.v1.Author;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.RecentRequest;
import dev.anvil.client.DrainCosts;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.Replications;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.PointInTime;
import dev.anvil.model.QuantityFormat;
import dev.anvil.status.EnumWords;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats values in templates, as {@code format}. */
public final class TemplateValueFormatter {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    /** Formats a size with three digits, for example {@code 1.25 GiB}. */
    public String bytes(long bytes) {
        return QuantityFormat.bytes(bytes);
    }

    public String count(long number) {
        return String.format(Locale.ENGLISH, "%,d", number);
    }

    /** Returns a noun in the singular or plural with its number. */
    public String count(long number, String singular, String plural) {
        return QuantityFormat.count(number, singular, plural);
    }

    /** Returns the letter that stands for a person. Of TENANT/NAME and ROLE/SESSION, the last part counts. */
    public String initial(String name) {
        String own = name.substring(name.lastIndexOf('/') + 1);
        return own.isEmpty() ? "?" : Character.toString(own.codePointAt(0)).toUpperCase(Locale.ROOT);
    }

    /** Returns the parts of a text, of which every second one is a command. */
    public List<String> splitAtBackticks(String text) {
        return List.of(text.split("`", -1));
    }

    /** Quotes a key for a suggested command, because another person may have chosen it. */
    public String shellArgument(String text) {
        return ShellArgumentQuoter.of(text);
    }

    /** Formats a time in UTC. Scripts replace the text of {@code <time>} by the time in the reader's zone. */
    public String time(Instant time) {
        return TIME.format(time);
    }

    /** Formats a duration without rounding, for example {@code 36 hours}. */
    public String exactDuration(Duration duration) {
        return HumanDurationFormat.format(duration);
    }

    /** Returns the time of a point in time, or null for a snapshot. */
    public @Nullable Instant timeOf(PointInTime point) {
        return point instanceof PointInTime.Time(Instant time) ? time : null;
    }

    public String duration(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 7_200) {
            return seconds / 60 + " min";
        }
        return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " days";
    }

    public List<String> costs(GetDrainPreviewResponse preview) {
        return DrainCosts.sentences(preview, this::bytes);
    }

    public Instant instant(long millis) {
        return Instant.ofEpochMilli(millis);
    }

    public Instant instant(Timestamp time) {
        return MessageTimes.instant(time);
    }

    public String word(Enum<?> constant) {
        return EnumWords.of(constant);
    }

    public dev.anvil.model.Quota quota(Quota quota) {
        return QuotaProtoConverter.quota(quota);
    }

    public long usedBytes(Usage usage) {
        return QuotaProtoConverter.usedBytes(usage);
    }

    public String path(RecentRequest request) {
        return request.getBucket() + (request.getKey().isEmpty() ? "" : "/" + request.getKey());
    }

    public boolean isOn(History history) {
        return HistoryMessages.isOn(history);
    }

    public Duration retention(History history) {
        return MessageTimes.duration(history.getRetention());
    }

    public boolean isVisible(BucketChange change) {
        return HistoryMessages.isVisible(change);
    }

    public long objects(BucketChange change) {
        return HistoryMessages.objects(change);
    }

    public String name(Author author) {
        return author.getName().isEmpty() ? "an unknown author" : author.getName();
    }

    /** Returns what the author of a burst did, for example {@code wrote 3 files and deleted 1 file}. */
    public String edits(Burst burst) {
        String written = "wrote " + count(burst.getWritten(), "file", "files");
        String deleted = "deleted " + count(burst.getDeleted(), "file", "files");
        if (burst.getDeleted() == 0) {
            return written;
        }
        return burst.getWritten() == 0 ? deleted : written + " and " + deleted;
    }

    public String destination(Replication replication) {
        return Replications.destination(replication);
    }

    public String state(Replication replication) {
        return Replications.state(replication);
    }

    public String selector(Replication replication) {
        return Replications.selector(replication);
    }

    public String arn(TenantReplicationTarget target) {
        return Replications.arn(target);
    }

    public String url(ReplicationTarget target) {
        return Replications.url(target);
    }
}
